package onsite.app.exercises.incident;

import java.util.List;
import onsite.incident.shift.DrillConversation;

/// The view model of `talk.jte`: a drill conversation in progress.
public record DrillConversationView(DrillConversation conversation, String address, List<OperatorActionMenu> menus) {}
