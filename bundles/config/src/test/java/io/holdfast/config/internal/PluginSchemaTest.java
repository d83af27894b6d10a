package io.holdfast.config.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PluginSchemaTest {
    private static final String XML = """
            <m:MetaData xmlns:m="http://www.osgi.org/xmlns/metatype/v1.2.0">
              <OCD id="o" name="o">
                <AD id="max.size" type="Integer" min="1" max="9" default="4"/>
                <AD id="fast" type="Boolean" required="false"/>
                <AD id="token" type="Password" min="8" required="false"/>
                <AD id="mode" type="String" default="a"><Option label="a" value="a"/><Option label="b" value="b"/></AD>
                <AD id="tags" type="String" cardinality="2" max="3" default=""/>
              </OCD>
              <Designate pid="io.holdfast.plugins.my_own"><Object ocdref="o"/></Designate>
              <Designate pid="io.holdfast.cluster"><Object ocdref="o"/></Designate>
            </m:MetaData>""";

    @TempDir
    Path folder;

    private PluginSchema read(String xml) throws IOException {
        List<PluginSchema> schemas = PluginSchema.read(List.of(Files.writeString(folder.resolve("o.xml"), xml).toUri().toURL()));
        assertThat(schemas).extracting(PluginSchema::name).containsExactly("my_own");
        return schemas.get(0);
    }

    private static Settings settings(String own) {
        byte[] json = ("{'holdfast':" + own + "}").replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        return Checker.check("service.json", Json.parse("service.json", json), Map.of());
    }

    private PluginSchema.Checked check(String section, Map<String, String> env) throws IOException {
        return read(XML).check(settings("{'plugins':{'my_own':" + section + "}}").section(Schema.PLUGINS).get("my_own"), env);
    }

    @Test
    void defaultsApplyWithoutASection() throws IOException {
        assertThat(check("null", Map.of()))
                .isEqualTo(new PluginSchema.Checked(Map.of("max.size", 4, "mode", "a", "tags", List.of()), List.of()));
    }

    @Test
    void variablesOverrideTheFile() throws IOException {
        Map<String, String> env = Map.of("HOLDFAST_PLUGINS_MYOWN_MAXSIZE", "7", "HOLDFAST_PLUGINS_MYOWN_FAST", "1",
                "HOLDFAST_PLUGINS_MYOWN_TAGS", "x,y", "HOLDFAST_PLUGINS_MYOWN_SLOW", "1");
        assertThat(check("{'max_size':2,'mode':'b'}", env).values())
                .isEqualTo(Map.of("max.size", 7, "fast", true, "mode", "b", "tags", List.of("x", "y")));
        assertThat(read(XML).unknownVariables(env)).containsExactly("HOLDFAST_PLUGINS_MYOWN_SLOW");
        assertThat(check("{}", Map.of("HOLDFAST_PLUGINS_MYOWN_FAST", "")).problems())
                .containsExactly("HOLDFAST_PLUGINS_MYOWN_FAST: found \"\", expected true or false");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'max_size':10}    | .max_size: found 10, expected a whole number from 1 to 9
            {'max_size':1.5}   | .max_size: found 1.5, expected a whole number from 1 to 9
            {'max_size':[1]}   | .max_size: found [1], expected a whole number from 1 to 9
            {'max_sise':1}     | .max_sise: found an unknown key, expected max_size
            {'mode':'c'}       | .mode: found "c", expected one of a, b
            {'token':'short'}  | .token: found a text of 5 characters, expected a text with a length from 8
            {'tags':[1,2,3]}   | .tags: found [1,2,3], expected a list of at most 2, each a text with a length up to 3
            {'tags':['ab,cd']} | .tags: found ["ab,cd"], expected a list of at most 2, each a text with a length up to 3
            {'tags':[null]}    | .tags: found [null], expected a list of at most 2, each a text with a length up to 3
            3                  | : found 3, expected an object
            """)
    void namesAWrongValue(String section, String problem) throws IOException {
        assertThat(check(section, Map.of()).problems()).containsExactly("service.json: holdfast.plugins.my_own" + problem);
    }

    @Test
    void aKeyWithoutADefaultIsRequired() throws IOException {
        assertThat(read(XML.replace("default=\"4\"", "")).check(null, Map.of()).problems())
                .containsExactly("service.json: holdfast.plugins.my_own.max_size: found nothing, expected a whole number from 1 to 9");
    }

    @Test
    void refusesABrokenDescription() {
        assertThatThrownBy(() -> read(XML.replace("</OCD>", "</"))).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> read(XML.replace("ocdref=\"o\"", "ocdref=\"x\""))).hasMessageContaining("no object class definition");
    }

    @Test
    void aMisspeltSectionIsNotTakenForAPlugin() {
        assertThatThrownBy(() -> settings("{'traker':{}}")).hasMessageContaining("found an unknown key, expected tracker");
        assertThatThrownBy(() -> settings("{'plugin':{}}")).hasMessageContaining("found an unknown key, expected plugins");
        assertThatThrownBy(() -> settings("{'plugins':3}")).hasMessageContaining("holdfast.plugins: found 3, expected an object");
    }
}
