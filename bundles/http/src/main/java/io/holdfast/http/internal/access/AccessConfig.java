package io.holdfast.http.internal.access;

/** The keys of {@code api.restapi} and {@code api.pinsvcapi} that concern who may ask. */
public @interface AccessConfig {
    String basic__auth__credentials() default "";

    String[] cors__allowed__origins() default {};

    String[] cors__allowed__methods() default {"GET"};

    String[] cors__allowed__headers() default {};

    String[] cors__exposed__headers() default {"Content-Type", "X-Stream-Output", "X-Chunked-Output", "X-Content-Length"};

    boolean cors__allow__credentials() default true;

    String cors__max__age() default "0s";
}
