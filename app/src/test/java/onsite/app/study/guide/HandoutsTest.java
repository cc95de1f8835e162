package onsite.app.study.guide;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;
import onsite.app.TestContent;
import onsite.app.platform.problemlists.CuratedProblemList;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.ReferencePage;
import onsite.exercise.ExerciseId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HandoutsTest {
    @Test
    void everyLinkNamesSomethingThatExists() throws IOException {
        var known = new HashSet<>(List.of("/mocks", "/stories", "/reviews/changes"));
        CuratedProblemList.read(TestContent.ALL).forEach(list -> known.add("/problems?list=" + list.id()));
        TestContent.all()
                .catalog()
                .problems()
                .keySet()
                .forEach(slug -> known.add(ExerciseRegistry.address(ExerciseId.problem(slug))));
        try (var labs = Files.list(TestContent.ALL.resolve("labs"))) {
            labs.filter(Files::isDirectory)
                    .map(lab -> ExerciseId.of(ExerciseRegistry.LAB + ":" + lab.getFileName()))
                    .forEach(lab -> known.add(ExerciseRegistry.address(lab)));
        }
        List<String> links = ReferencePage.read(TestContent.ALL).stream()
                .flatMap(each ->
                        Pattern.compile("]\\((.*?)\\)").matcher(each.text()).results())
                .map(link -> link.group(1))
                .toList();

        assertThat(links).isNotEmpty().isSubsetOf(known);
    }

    @Test
    void aFileFromWindowsHasItsTitleAndFirstSentence(@TempDir Path content) throws IOException {
        Path folder = Files.createDirectory(content.resolve("handouts"));
        Files.writeString(folder.resolve("README.md"), "# For authors");
        Files.writeString(folder.resolve("heaps.md"), "\uFEFF# Heaps\r\n\r\nUse one. Or sort.\r\n");

        assertThat(ReferencePage.read(content))
                .singleElement()
                .extracting(ReferencePage::address, ReferencePage::title, ReferencePage::about)
                .containsExactly("/handouts/heaps", "Heaps", "Use one.");
    }
}
