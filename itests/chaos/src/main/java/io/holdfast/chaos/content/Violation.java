package io.holdfast.chaos.content;

import java.util.List;
import java.util.stream.Collectors;

/** The cluster has broken a promise. The message ends with the histories of the first items that it concerns. */
final class Violation extends AssertionError {
    private static final long serialVersionUID = 1;
    private static final int MAX_HISTORIES = 5;

    /** @param item null if the finding concerns no item */
    record Finding(Item item, String text) {
        @Override
        public String toString() {
            return item == null ? text : item + ": " + text;
        }
    }

    Violation(Item item, String text) {
        this(List.of(new Finding(item, text)));
    }

    Violation(List<Finding> findings) {
        super(findings.stream().map(Finding::toString).collect(Collectors.joining("\n", "\n", "\n\n"))
                + findings.stream().map(Finding::item).filter(item -> item != null).distinct().limit(MAX_HISTORIES).map(Item::describe)
                        .collect(Collectors.joining("\n\n")));
    }
}
