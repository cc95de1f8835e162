package onsite.harness;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import onsite.exercise.Judgement;
import onsite.exercise.Signature;
import onsite.exercise.Type;

/// Finds the class that implements a signature, or lists the changes that are needed.
///
/// Solutions from other sites use other names: a function's class may have any name, and a method may have its
/// well-known name.
final class EntryPointFinder {
    /// The class that contains the function, in a function problem.
    private static final String FUNCTION_CLASS = "Solution";

    private final Signature signature;
    private final MemoryClassLoader loader;

    private EntryPointFinder(Signature signature, MemoryClassLoader loader) {
        this.signature = signature;
        this.loader = loader;
    }

    /// @throws MissingEntryPointException lists every required change
    static EntryPoint find(Signature signature, MemoryClassLoader loader, List<String> classNames) {
        return new EntryPointFinder(signature, loader).among(classNames);
    }

    private EntryPoint among(List<String> classNames) {
        String asked = signature instanceof Signature.ClassOf type ? type.name() : FUNCTION_CLASS;
        Optional<String> knownAs = signature instanceof Signature.ClassOf type ? type.knownAs() : Optional.empty();
        SignatureMatcher nearest = null;
        for (String name : inOrder(asked, knownAs, classNames)) {
            var fit = new SignatureMatcher(signature, loader, name);
            if (fit.entry().isPresent()) {
                return fit.entry().get();
            }
            if (nearest == null || fit.namesFound() > nearest.namesFound()) {
                nearest = fit;
            }
            if (fit.namesFound() > 0 && rank(asked, knownAs, name) < OTHER) {
                break; // this is the intended class
            }
        }
        throw new MissingEntryPointException(Judgement.SIGNATURE_MISMATCH
                + (nearest == null ? "write a class " + asked : String.join("; ", nearest.changes())));
    }

    private static List<String> inOrder(String asked, Optional<String> knownAs, List<String> classNames) {
        var names = new ArrayList<String>();
        for (String name : classNames) {
            String simple = simple(name);
            boolean node = Arrays.stream(Type.Linked.values())
                    .anyMatch(type -> type.toString().equals(simple));
            if (!node && !simple.isEmpty() && !Character.isDigit(simple.charAt(0))) {
                names.add(name);
            }
        }
        names.sort(Comparator.comparingInt(name -> rank(asked, knownAs, name)));
        return names;
    }

    private static final int OTHER = 3;

    private static int rank(String asked, Optional<String> knownAs, String name) {
        String simple = simple(name);
        if (simple.equals(NameMatcher.ADAPTER)) {
            return -1;
        }
        if (simple.equals(asked)) {
            return 0;
        }
        if (knownAs.isPresent() && simple.equals(knownAs.get())) {
            return 1;
        }
        return NameMatcher.alike(simple, asked) ? 2 : OTHER;
    }

    static String simple(String binaryName) {
        return binaryName.substring(Math.max(binaryName.lastIndexOf('.'), binaryName.lastIndexOf('$')) + 1);
    }
}
