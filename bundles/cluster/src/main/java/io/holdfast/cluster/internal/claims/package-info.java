/** Proposes changes of claims, keeps shards in step with their roots, and restores pins from the trash. */
package io.holdfast.cluster.internal.claims;
