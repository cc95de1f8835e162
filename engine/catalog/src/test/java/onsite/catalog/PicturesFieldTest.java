package onsite.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import onsite.exercise.Picture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PicturesFieldTest {
    @TempDir
    Path content;

    private WrittenPackage declaring(String picture) {
        return WrittenPackage.in(content, "two-sum")
                .replace("problem.yaml", "checker:", "pictures:\n  " + picture + "\nchecker:");
    }

    @Test
    void arraysAreDrawnOnlyIfDeclared() {
        assertThat(WrittenPackage.in(content, "two-sum").problem().pictures()).isEmpty();
        assertThat(declaring("nums: {shape: heights, marks: target}").problem().pictures())
                .containsExactly(new Picture("nums", Picture.Shape.HEIGHTS, Map.of("marks", "target")));
    }

    @Test
    void nodeTypesNeedNoDeclaration() {
        var pack = WrittenPackage.in(content, "two-sum")
                .replace("problem.yaml", "nums: int[]", "nums: TreeNode")
                .replace("problem.yaml", "-> int[]", "-> ListNode")
                .replace("problem.yaml", "unordered", "exact");
        assertThat(pack.problem().pictures())
                .extracting(Picture::shape)
                .containsExactly(Picture.Shape.TREE, Picture.Shape.LIST);
    }

    @Test
    void picturesDoNotChangeTheVersion() {
        String before = WrittenPackage.in(content, "two-sum").problem().version();
        assertThat(declaring("nums: {shape: heights}").problem().version()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "num: {shape: heights} | did you mean nums",
                "nums: {shape: pie} | nums needs a shape",
                "nums: {shape: grid} | nums is int[], but",
                "nums: {shape: heights, each: true} | needs int[][]",
                "nums: {shape: intervals} | needs the key ends",
                "nums: {shape: intervals, ends: open} | closed or half-open",
                "nums: {shape: heights, directed: true} | is not a key",
                "nums: {shape: heights, marks: nums} | a parameter of type int"
            })
    void aMistakeIsReportedWithItsLine(String picture, String message) {
        declaring(picture).assertMistake("problem.yaml:7", message);
    }
}
