package com.example.hello;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/** The section {@code holdfast.plugins.hello} of {@code service.json}. The node checks each value before a component gets it. */
@ObjectClassDefinition(pid = HelloSettings.PID)
public @interface HelloSettings {
    String PID = "io.holdfast.plugins.hello";

    /** How many pins and unpins the tracker runs at a time. */
    @AttributeDefinition(min = "1", max = "64")
    int workers() default 4;

    /** The first word of the route's answer. */
    @AttributeDefinition(max = "100")
    String greeting() default "Hello";
}
