/** The folder of {@code backup --content}: its CAR files, and how they are written and read. */
package io.holdfast.transfer.internal.backup;
