package onsite.app.incident;

import java.util.List;
import onsite.incident.shift.Conversation;

/// The view model of `talk.jte`: a drill conversation in progress.
public record TalkView(Conversation talk, String address, List<Menu> menus) {}
