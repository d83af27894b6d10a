package io.holdfast.config.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.felix.metatype.AD;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.osgi.service.metatype.AttributeDefinition;

/** One key of a plug-in. Felix Metatype checks its range and options; this class converts its value and words the messages. */
@NullMarked
record PluginKey(AD attribute) {
    /** The name in the file. Metatype turns the method {@code max_size} into the ID {@code max.size}, which this undoes. */
    String name() {
        return attribute.getID().replace('.', '_');
    }

    /** How a variable of this key is read. */
    Kind variableKind() {
        if (isList()) {
            return Kind.TEXTS;
        }
        return attribute.getType() == AttributeDefinition.BOOLEAN ? Kind.BOOLEAN : Kind.TEXT;
    }

    /** The default, not yet converted; null if there is none. */
    @Nullable
    Object defaultValue() {
        String[] texts = attribute.getDefaultValue();
        if (texts == null) {
            return null;
        }
        if (!isList()) {
            return texts[0];
        }
        // Metatype writes an empty list as an empty text
        return texts.length == 1 && texts[0].isEmpty() ? List.of() : List.of(texts);
    }

    /** Returns the value in the key's Java type, or a list of such values. */
    Object convert(Object value) throws Values.WrongForm {
        if (!isList()) {
            return element(value);
        }
        if (!(value instanceof List<?> list) || list.size() > maxElements()) {
            throw new Values.WrongForm();
        }
        List<Object> converted = new ArrayList<>();
        for (Object each : list) {
            converted.add(element(each));
        }
        return converted;
    }

    private Object element(@Nullable Object value) throws Values.WrongForm {
        if (!(value instanceof String || value instanceof Number || value instanceof Boolean)) {
            throw new Values.WrongForm();
        }
        String text = value.toString();
        String problem = attribute.validate(isList() ? text.replaceAll("[\\\\, ]", "\\\\$0") : text);
        if (problem != null && !problem.isEmpty()) {
            throw new Values.WrongForm();
        }
        if (attribute.getType() != AttributeDefinition.STRING && attribute.getType() != AttributeDefinition.PASSWORD) {
            return parse(text.trim());
        }
        // Metatype ignores blanks around an option
        return hasOptions() ? text.trim() : text;
    }

    private Object parse(String text) throws Values.WrongForm {
        // Metatype accepts an empty text for an optional key of any type
        if (text.isEmpty()) {
            throw new Values.WrongForm();
        }
        try {
            return switch (attribute.getType()) {
                case AttributeDefinition.BOOLEAN -> Boolean.valueOf(text);
                case AttributeDefinition.CHARACTER -> Character.valueOf(text.charAt(0));
                case AttributeDefinition.BYTE -> Byte.valueOf(text);
                case AttributeDefinition.SHORT -> Short.valueOf(text);
                case AttributeDefinition.INTEGER -> Integer.valueOf(text);
                case AttributeDefinition.LONG -> Long.valueOf(text);
                case AttributeDefinition.FLOAT -> Float.valueOf(text);
                default -> Double.valueOf(text);
            };
        } catch (NumberFormatException e) {
            throw new Values.WrongForm();
        }
    }

    /** The value for a message. A password is shown by its length only. */
    String shown(Object value) {
        return Values.shown(attribute.getType() == AttributeDefinition.PASSWORD ? "secret" : name(), value);
    }

    String expected() {
        if (!isList()) {
            return expectedElement();
        }
        return "a list" + (maxElements() < Integer.MAX_VALUE ? " of at most " + maxElements() : "") + ", each " + expectedElement();
    }

    private String expectedElement() {
        if (hasOptions()) {
            return "one of " + String.join(", ", attribute.getOptionValues());
        }
        return switch (attribute.getType()) {
            case AttributeDefinition.BOOLEAN -> "true or false";
            case AttributeDefinition.CHARACTER -> "a character" + range();
            case AttributeDefinition.BYTE -> wholeNumber(Byte.MIN_VALUE, Byte.MAX_VALUE);
            case AttributeDefinition.SHORT -> wholeNumber(Short.MIN_VALUE, Short.MAX_VALUE);
            case AttributeDefinition.INTEGER -> wholeNumber(Integer.MIN_VALUE, Integer.MAX_VALUE);
            case AttributeDefinition.LONG -> "a whole number" + range();
            case AttributeDefinition.FLOAT, AttributeDefinition.DOUBLE -> "a number" + range();
            default -> range().isEmpty() ? "a text" : "a text with a length" + range();
        };
    }

    private String wholeNumber(int min, int max) {
        return "a whole number from " + Objects.toString(attribute.getMin(), Integer.toString(min))
                + " to " + Objects.toString(attribute.getMax(), Integer.toString(max));
    }

    private String range() {
        return (attribute.getMin() == null ? "" : " from " + attribute.getMin())
                + (attribute.getMax() == null ? "" : " up to " + attribute.getMax());
    }

    private boolean hasOptions() {
        return attribute.getOptionValues() != null && attribute.getOptionValues().length > 0;
    }

    private boolean isList() {
        return attribute.getCardinality() != 0;
    }

    private long maxElements() {
        return Math.abs((long) attribute.getCardinality());
    }
}
