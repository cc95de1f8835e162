/// The `group-chat` lab. Start with [GroupChatRules]; [GroupChatChecker] checks delivery and causal order.
@NullMarked
package onsite.labs.rules.groupchat;

import org.jspecify.annotations.NullMarked;
