package onsite.app.mock;

import onsite.app.desk.Visit;

/// The per-request services for mock interviews: a [Visit], its sessions and the view builders. [Mocks] creates it.
record MockVisit(
        Visit visit,
        Sessions sessions,
        SessionFind find,
        RoundDraws draws,
        CodingViews coding,
        SessionViews rounds,
        RoundDebriefs debriefs,
        LoopViews loops) {}
