package onsite.app;

import java.util.List;
import onsite.app.assisted.AssistedRounds;
import onsite.app.cards.Cards;
import onsite.app.codereview.CodeReviews;
import onsite.app.coding.CodingProblems;
import onsite.app.desk.Feature;
import onsite.app.incident.Capacities;
import onsite.app.incident.Incidents;
import onsite.app.lab.LabExercises;
import onsite.app.objectdesign.ObjectExercises;
import onsite.app.questions.InterviewQuestions;
import onsite.app.questions.OtherSites;
import onsite.app.squash.SquashExercises;
import onsite.app.stories.OwnStories;
import onsite.app.systemdesign.SystemDesigns;
import onsite.app.threads.KataExercises;

/// What people can practice. A new kind of exercise adds one line.
public final class Features {
    public static final List<Feature> ALL = List.of(
            new CodingProblems(),
            new CodeReviews(),
            new InterviewQuestions(),
            new Cards(),
            new ObjectExercises(),
            new KataExercises(),
            new LabExercises(),
            new SystemDesigns(),
            new Incidents(),
            new SquashExercises(),
            new AssistedRounds(),
            new Capacities(),
            new OtherSites(),
            new OwnStories());

    private Features() {}
}
