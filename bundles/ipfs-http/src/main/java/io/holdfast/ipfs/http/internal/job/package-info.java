/** Work of many calls to kubo that can be cancelled as a whole. */
package io.holdfast.ipfs.http.internal.job;
