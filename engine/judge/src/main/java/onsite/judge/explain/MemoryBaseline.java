package onsite.judge.explain;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.ToIntFunction;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Signature;
import onsite.exercise.Type;
import onsite.judge.tests.TestCase;

/// Estimates the memory that any solution needs for the input and the answer, from the growth of their JSON.
final class MemoryBaseline {
    private static final double EXPONENTIAL_SIZE_MAX = 100;
    private static final double EXPONENTIAL_POWER_MIN = 3.5;

    /// The exponent is rounded up to an integer after subtracting this allowance for longer numbers.
    private static final double MORE_DIGITS = 0.3;

    /// The length of a `long` as text. It takes constant memory however many digits it has.
    private static final int NUMBER_CHARACTERS_MAX = 20;

    private MemoryBaseline() {}

    /// @param families in ascending order of size
    static ComplexityClass growth(Collection<List<TestCase>> families) {
        return growth(families, test -> test.input().length() + test.expected().length());
    }

    /// The growth of the answer alone. An answer that reuses the input takes no memory: a modified argument, or the
    /// nodes of the only list or tree passed in.
    static ComplexityClass answer(Signature signature, Collection<List<TestCase>> families) {
        return signature instanceof Signature.Function function && reusesInput(function)
                ? ComplexityClass.CONSTANT
                : answer(families);
    }

    /// A short answer varies a lot by chance, but it can't outgrow the whole test.
    static ComplexityClass answer(Collection<List<TestCase>> families) {
        return Collections.min(List.of(growth(families, test -> test.expected().length()), growth(families)));
    }

    private static boolean reusesInput(Signature.Function function) {
        Type result = function.method().result();
        return switch (function.answer()) {
            case Signature.Answer.Argument _, Signature.Answer.Prefix _, Signature.Answer.NodeOf _ -> true;
            case Signature.Answer.Copy _, Signature.Answer.RoundTrip _ -> false;
            case Signature.Answer.Returned _ ->
                result instanceof Type.Linked
                        && function.method().parameters().stream()
                                        .filter(each -> each.type().equals(result))
                                        .count()
                                == 1;
        };
    }

    private static ComplexityClass growth(Collection<List<TestCase>> families, ToIntFunction<TestCase> characters) {
        return families.stream()
                .map(family -> growthOfOne(family, characters))
                .max(ComplexityClass::compareTo)
                .orElse(ComplexityClass.CONSTANT);
    }

    private static ComplexityClass growthOfOne(List<TestCase> family, ToIntFunction<TestCase> characters) {
        TestCase first = family.getFirst();
        TestCase last = family.getLast();
        if (characters.applyAsInt(last) <= NUMBER_CHARACTERS_MAX) {
            return ComplexityClass.CONSTANT;
        }
        double factor = (double) characters.applyAsInt(last) / Math.max(1, characters.applyAsInt(first));
        double power = Math.log(factor) / Math.log((double) last.size() / first.size());
        if (last.size() <= EXPONENTIAL_SIZE_MAX && power >= EXPONENTIAL_POWER_MIN) {
            return ComplexityClass.EXPONENTIAL;
        }
        if (power <= MORE_DIGITS) {
            return ComplexityClass.CONSTANT;
        }
        if (power <= 1 + MORE_DIGITS) {
            return ComplexityClass.LINEAR;
        }
        return power <= 2 + MORE_DIGITS ? ComplexityClass.QUADRATIC : ComplexityClass.CUBIC;
    }
}
