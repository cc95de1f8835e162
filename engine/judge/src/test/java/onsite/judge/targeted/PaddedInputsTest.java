package onsite.judge.targeted;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.List;
import onsite.exercise.Signature;
import onsite.judge.targeted.PaddedInputs.Recipe;
import org.junit.jupiter.api.Test;

class PaddedInputsTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String NINES = "[" + "9,".repeat(99) + "9]";

    private static List<Recipe> recipes(String method, String smaller, String larger, String source)
            throws JsonProcessingException {
        var padding = new PaddedInputs(Signature.Method.parse(method).parameters());
        padding.see(JSON.readTree(smaller), JSON.readTree(larger));
        return padding.from(List.of(JSON.readTree(source)), 100);
    }

    private static List<String> padded(List<Recipe> recipes, int length) {
        return recipes.stream().map(recipe -> recipe.padded(length).toString()).toList();
    }

    @Test
    void aSmallInputGoesToEitherEndOfEachFiller() throws JsonProcessingException {
        List<Recipe> recipes = recipes("f(nums: int[], k: int) -> int", "[[9],7]", "[" + NINES + ",7]", "[[1,2],3]");

        assertThat(padded(recipes, 4))
                .containsOnly(
                        "[[9,9,1,2],3]",
                        "[[1,2,9,9],3]",
                        "[[1,1,1,2],3]",
                        "[[2,2,1,2],3]",
                        "[[1,2,1,1],3]",
                        "[[1,2,2,2],3]",
                        "[[-3,-1,1,2],3]",
                        "[[1,2,4,6],3]");
        assertThat(recipes)
                .extracting(recipe -> recipe.fillerOnly(4).toString())
                .contains("[[9,9,9,9],3]");
    }

    @Test
    void argumentsOfEqualLengthArePaddedTogether() throws JsonProcessingException {
        String larger = "[\"" + "x".repeat(100) + "\"," + NINES + "]";
        List<Recipe> recipes = recipes("f(s: string, costs: int[]) -> int", "[\"x\",[9]]", larger, "[\"a\",[1]]");

        assertThat(padded(recipes, 2)).containsOnly("[\"xa\",[9,1]]", "[\"ax\",[1,9]]", "[\"aa\",[1,1]]");
    }

    @Test
    void numbersNeverRiseBeyondTheirType() throws JsonProcessingException {
        List<Recipe> recipes = recipes("f(nums: int[]) -> int", "[[9]]", "[" + NINES + "]", "[[2147483647]]");

        assertThat(recipes).extracting(Recipe::filler).isNotEmpty().doesNotContain(PaddedInputs.Filler.RISING);
    }

    @Test
    void aProblemWithSmallLimitsGetsNoPadding() throws JsonProcessingException {
        assertThat(recipes("f(nums: int[]) -> int", "[[9]]", "[[1,2,3,4,5,6,7,8,9]]", "[[1]]"))
                .isEmpty();
    }
}
