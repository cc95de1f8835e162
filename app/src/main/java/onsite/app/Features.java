package onsite.app;

import onsite.app.lifecycle.TypeFeature;
import java.util.List;
import onsite.app.assisted.AssistedType;
import onsite.app.cards.Cards;
import onsite.app.codereview.CodeReviews;
import onsite.app.coding.CodingProblems;
import onsite.app.desk.Feature;
import onsite.app.incident.Capacities;
import onsite.app.incident.DrillType;
import onsite.app.lab.LabType;
import onsite.app.objectdesign.ObjectDesignType;
import onsite.app.questions.InterviewQuestions;
import onsite.app.questions.OtherSites;
import onsite.app.squash.SquashType;
import onsite.app.stories.OwnStories;
import onsite.app.systemdesign.SystemDesignType;
import onsite.app.threads.KataType;

/// The registry of everything that users can practice. A new exercise type adds one line.
public final class Features {
    public static final List<Feature> ALL = List.of(
            new CodingProblems(),
            new CodeReviews(),
            new InterviewQuestions(),
            new Cards(),
            new TypeFeature<>(new ObjectDesignType()),
            new TypeFeature<>(new KataType()),
            new TypeFeature<>(new LabType()),
            new TypeFeature<>(new SystemDesignType()),
            new TypeFeature<>(new DrillType()),
            new TypeFeature<>(new SquashType()),
            new TypeFeature<>(new AssistedType()),
            new Capacities(),
            new OtherSites(),
            new OwnStories());

    private Features() {}
}
