/** The commands of kubo that the cluster answers itself, and kubo's rules for their options and arguments. */
package io.holdfast.api.proxy.internal.command;
