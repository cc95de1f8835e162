/// A chat with a total order of messages in each conversation. Start reading in [Chat], or in `README.md`.
@NullMarked
package onsite.systems.chat;

import org.jspecify.annotations.NullMarked;
