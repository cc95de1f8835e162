package onsite.objectdesign.review;

import com.sun.source.tree.VariableTree;
import java.util.List;
import java.util.Set;
import javax.lang.model.element.Modifier;

/// Flags mutable static fields, which every object and every test shares. Constants are fine.
final class StaticStateRule implements DesignReviewRule {
    @Override
    public List<DesignFlaw> findings(ParsedProgram program) {
        return program.own().stream()
                .filter(DeclaredType::isClass)
                .flatMap(type -> {
                    Set<String> filled = FieldMutationFinder.filled(type);
                    return type.statics().stream()
                            .filter(field -> !ParsedProgram.has(field.getModifiers(), Modifier.FINAL)
                                    || filled.contains(field.getName().toString()))
                            .limit(1)
                            .map(field -> finding(program, type, field));
                })
                .toList();
    }

    private static DesignFlaw finding(ParsedProgram program, DeclaredType type, VariableTree field) {
        return program.finding(
                type,
                field,
                DesignPrinciple.STATIC_STATE,
                "%s is static, so a second %s would share it. Make it a field of each object."
                        .formatted(field.getName(), type.name()));
    }
}
