package onsite.app;

import java.util.List;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;

/// An exercise type that's solved in the editor, as a case of every [ExerciseContract]. A new type adds a constant.
public enum ContractType {
    PROBLEM("two-sum", "problems", RoundType.CODING, "Solution in Java"),
    KATA("kata:hit-counter", "threads", RoundType.DOMAIN, "Close, but broken"),
    OBJECT_DESIGN("object:parking-lot", "objects", RoundType.OBJECT_DESIGN, "A good design at stage"),
    LAB("lab:unique-ids", "labs", RoundType.DOMAIN, "Our solution for stage"),
    BUG_SQUASH("squash:bank-import", "squash", RoundType.DEBUGGING, "Close, but wrong"),
    LEVELS("levels:stockroom", "levels", RoundType.LEVELS, "Counters and timers"),
    INTEGRATION("integration:night-billing", "integration", RoundType.INTEGRATION, "Follow the cursor"),
    SQL("sql:monthly-leaderboard", "sql", RoundType.DOMAIN, "Ask what one row means"),
    TOY("toy:greeting", "toys", RoundType.CODING, "One line is enough");

    /// A lab's rules are registered under its slug, so other labs stand in for its copies.
    private static final List<String> LABS = List.of(
            "like-counter",
            "whos-alive",
            "write-later",
            "growing-cache",
            "shared-rate-limiter",
            "only-one-writer",
            "group-chat",
            "b-tree",
            "ship-once",
            "raft");

    private final String id;
    private final String folder;
    public final RoundType round;
    public final String solution;

    /// @param solution text that only the solution has
    ContractType(String id, String folder, RoundType round, String solution) {
        this.id = id;
        this.folder = folder;
        this.round = round;
        this.solution = solution;
    }

    public ExerciseId original() {
        return ExerciseId.of(id);
    }

    ExerciseId copy(int number) {
        String slug = this == LAB ? LABS.get(number - 1) : original().slug() + "-" + number;
        return new ExerciseId(original().kind(), new Slug(slug));
    }

    String folderOf(ExerciseId exercise) {
        return folder + "/" + exercise.slug();
    }
}
