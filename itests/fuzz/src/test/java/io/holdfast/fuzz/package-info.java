/** Fuzz targets for Holdfast's own parsers. */
@NullMarked
package io.holdfast.fuzz;

import org.jspecify.annotations.NullMarked;
