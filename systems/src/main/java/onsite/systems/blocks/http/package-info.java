/// JSON over HTTP, a lightweight client, and a WebSocket that reconnects.
@NullMarked
package onsite.systems.blocks.http;

import org.jspecify.annotations.NullMarked;
