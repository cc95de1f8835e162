package onsite.runner.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class TypeEraserTest {
    /// Each has its TypeScript syntax between « and », with a % for any type.
    private static final List<String> SNIPPETS = List.of(
            "function f«<T>»(a«: %», b«?: %»)«: %» {\n  return a < b ? a : b;\n}\n",
            "const seen«: %» = new Map«<%, %>»();\n",
            "const pair = { left: 1, right: a ? f(b) : c[0] };\n",
            "const add = ([a, b]«: %»)«: %» => a«!» + b.get(1)«!»;\n",
            "class A {\n  «private readonly »items«: %» = [];\n  «private »get(i«: %»)«: %» {\n    return { i: i };\n  }\n}\n",
            "if (!a && b !== c) {\n  let [x]«: %» = y« as %»; // as good as: new!\n}\n",
            "switch (a) {\n  case b:\n    return \"private a: b as c!\";\n  default:\n    return 1 << a;\n}\n",
            "«// A comment about the alias.\ntype Entry = %;\n\n»");

    @Test
    void erasesTypesAndNothingElse() {
        var random = new Random(1);
        for (int run = 0; run < 300; run++) {
            var snippets = new ArrayList<>(SNIPPETS);
            Collections.shuffle(snippets, random);
            String marked =
                    Pattern.compile("%").matcher(String.join("", snippets)).replaceAll(_ -> type(random, 3));
            String typeScript = marked.replaceAll("[«»]", "");
            assertThat(TypeEraser.erase(typeScript)).as(typeScript).isEqualTo(marked.replaceAll("«[^»]*»", ""));
        }
    }

    @Test
    void unfinishedCodeNeverThrows() {
        String whole = String.join("", SNIPPETS).replaceAll("[«»]", "").replace("%", "Set<number>[] | null");
        for (int end = 0; end <= whole.length(); end++) {
            assertThat(TypeEraser.erase(whole.substring(0, end))).hasSizeLessThanOrEqualTo(end);
        }
    }

    private static String type(Random random, int depth) {
        return switch (depth == 0 ? 0 : random.nextInt(6)) {
            case 0 -> "number";
            case 1 -> "(" + type(random, depth - 1) + ")[]";
            case 2 -> type(random, depth - 1) + " | null";
            case 3 -> "Map<string, " + type(random, depth - 1) + ">";
            case 4 -> "[first: string, second: " + type(random, depth - 1) + "]";
            default -> "(value: string) => " + type(random, depth - 1);
        };
    }
}
