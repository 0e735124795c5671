/** The framing of messages and the text and binary formats of values. */
@NullMarked
package org.tarndb.server.protocol;

import org.jspecify.annotations.NullMarked;
