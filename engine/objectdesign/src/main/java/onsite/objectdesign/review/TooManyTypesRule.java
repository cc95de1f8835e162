package onsite.objectdesign.review;

import java.util.List;
import java.util.Optional;

/// Flags a design with many more types than the requirements need.
///
/// @param enough how many types a good solution has
record TooManyTypesRule(int enough) implements DesignReviewRule {
    private static final int TYPES_MIN = 12;
    private static final double TIMES_ENOUGH = 2.5;

    @Override
    public List<DesignFlaw> findings(ParsedProgram program) {
        int types = program.own().size();
        if (enough == 0 || types < TYPES_MIN || types < TIMES_ENOUGH * enough) {
            return List.of();
        }
        Optional<DeclaredType> needless = program.own().stream()
                .filter(DeclaredType::isInterface)
                .filter(type -> program.subtypes(type).size() == 1)
                .findFirst();
        DeclaredType place = needless.orElse(program.own().getFirst());
        return List.of(program.finding(
                place,
                place.tree(),
                DesignPrinciple.SIMPLICITY,
                "You wrote "
                        + types
                        + " types where "
                        + enough
                        + " are enough."
                        + needless.map(type -> " For example, only one class implements " + type.name() + ".")
                                .orElse("")
                        + " Merge those that do little on their own."));
    }
}
