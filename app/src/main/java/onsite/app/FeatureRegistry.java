package onsite.app;

import java.util.List;
import onsite.app.assisted.AssistedType;
import onsite.app.cards.CardsFeature;
import onsite.app.codereview.CodeReviewFeature;
import onsite.app.coding.CodingProblemsFeature;
import onsite.app.context.Feature;
import onsite.app.incident.CapacityFeature;
import onsite.app.incident.DrillType;
import onsite.app.integration.IntegrationType;
import onsite.app.lab.LabType;
import onsite.app.levels.LevelsType;
import onsite.app.lifecycle.ExerciseTypeFeature;
import onsite.app.objectdesign.ObjectDesignType;
import onsite.app.questions.ExternalExercisesFeature;
import onsite.app.questions.InterviewQuestionsFeature;
import onsite.app.sql.SqlType;
import onsite.app.squash.SquashType;
import onsite.app.stories.StoriesFeature;
import onsite.app.systemdesign.SystemDesignType;
import onsite.app.threads.KataType;

/// The registry of everything that users can practice. A new exercise type adds one line.
public final class FeatureRegistry {
    public static final List<Feature> ALL = List.of(
            new CodingProblemsFeature(),
            new ExerciseTypeFeature<>(new LevelsType()),
            new ExerciseTypeFeature<>(new IntegrationType()),
            new ExerciseTypeFeature<>(new SqlType()),
            new CodeReviewFeature(),
            new InterviewQuestionsFeature(),
            new CardsFeature(),
            new ExerciseTypeFeature<>(new ObjectDesignType()),
            new ExerciseTypeFeature<>(new KataType()),
            new ExerciseTypeFeature<>(new LabType()),
            new ExerciseTypeFeature<>(new SystemDesignType()),
            new ExerciseTypeFeature<>(new DrillType()),
            new ExerciseTypeFeature<>(new SquashType()),
            new ExerciseTypeFeature<>(new AssistedType()),
            new CapacityFeature(),
            new ExternalExercisesFeature(),
            new StoriesFeature());

    private FeatureRegistry() {}
}
