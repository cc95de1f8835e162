package onsite.app.mock;

import onsite.app.context.UserContext;

/// The per-request services for mock interviews: a [UserContext], its sessions and the view builders. [MockContext]
/// creates it.
record MockUserContext(
        UserContext user,
        MockSessionService sessions,
        SessionLookup find,
        RoundExercisePicker draws,
        CodingViewBuilder coding,
        SessionViewBuilder rounds,
        RoundDebriefBuilder debriefs,
        LoopViewBuilder loops) {}
