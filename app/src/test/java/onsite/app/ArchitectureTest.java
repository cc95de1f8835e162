package onsite.app;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import onsite.app.platform.command.CommandContext;
import onsite.runner.ProgramRunner;
import onsite.runner.ProgramRunnerSettings;
import onsite.runner.sandbox.Sandbox;
import onsite.runner.sandbox.SandboxSelector;
import onsite.runner.sandbox.SandboxSpec;
import org.junit.jupiter.api.Test;

/// The arrows between the rooms.
class ArchitectureTest {
    private static final String[] ENGINE = {
        "onsite.exercise..",
        "onsite.tests..",
        "onsite.harness..",
        "onsite.catalog..",
        "onsite.runner..",
        "onsite.judge..",
        "onsite.kattis..",
        "onsite.coach..",
        "onsite.career..",
        "onsite.linearizability..",
        "onsite.objectdesign..",
        "onsite.simulation..",
        "onsite.concurrency..",
        "onsite.labs..",
        "onsite.incident..",
        "onsite.codebase..",
        "onsite.integration..",
        "onsite.sql..",
        "onsite.localmodels..",
        "onsite.rubrics..",
        "onsite.systemdesign.."
    };

    private static final Set<String> EXCEPTIONS = Set.of(
            "exercises.codereview uses exercises.concurrency",
            "interview.mcp uses exercises.systemdesign",
            "interview.mock uses exercises.coding",
            "platform.authoring uses study.lessons",
            "study.imports uses career.applications",
            "study.progress uses study.plan",
            "study.cards uses study.anki",
            "study.imports uses study.anki",
            "study.imports uses study.historyimport",
            "interview.mcp uses interview.mock",
            "interview.mcp uses interview.reading");

    private static final JavaClasses ALL = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("onsite");

    @Test
    void everyRoomIsLookedAt() {
        for (String room : new String[] {
            "onsite.exercise",
            "onsite.harness",
            "onsite.catalog",
            "onsite.runner",
            "onsite.judge",
            "onsite.kattis",
            "onsite.coach",
            "onsite.career",
            "onsite.linearizability",
            "onsite.objectdesign",
            "onsite.simulation",
            "onsite.concurrency",
            "onsite.labs",
            "onsite.integration",
            "onsite.sql",
            "onsite.systemdesign",
            "onsite.systems",
            "onsite.app"
        }) {
            assertThat(ALL.that(resideInAnyPackage(room + ".."))).as(room).isNotEmpty();
        }
    }

    @Test
    void exerciseDependsOnNothing() {
        classes()
                .that()
                .resideInAPackage("onsite.exercise..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "onsite.exercise..",
                        "java.util..",
                        "java.lang..",
                        "java.time..",
                        "java.nio.file..",
                        "java.nio.charset..",
                        "org.jspecify..")
                .check(ALL);
    }

    @Test
    void harnessKnowsOnlyTheJdkAndItself() {
        classes()
                .that()
                .resideInAnyPackage("onsite.harness..", "onsite.tests..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "onsite.harness..",
                        "onsite.tests..",
                        "onsite.exercise..",
                        "java..",
                        "javax..",
                        "jdk..",
                        "com.sun..",
                        "org.jspecify..")
                .check(ALL);
    }

    @Test
    void catalogKnowsNoJudge() {
        noClasses()
                .that()
                .resideInAPackage("onsite.catalog..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("onsite.runner..", "onsite.judge..", "onsite.harness..", "onsite.tests..")
                .check(ALL);
    }

    @Test
    void coachAndCareerKnowOnlyExercisesAndReadNoFile() {
        classes()
                .that()
                .resideInAnyPackage("onsite.coach..", "onsite.career..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "onsite.coach..",
                        "onsite.career..",
                        "onsite.exercise..",
                        "java.util..",
                        "java.lang..",
                        "java.math..",
                        "java.time..",
                        "org.jspecify..")
                .check(ALL);
    }

    @Test
    void coachAndCareerReadNoClockAndNoZone() {
        noClasses()
                .that()
                .resideInAnyPackage("onsite.coach..", "onsite.career..")
                .should()
                .callMethod(Instant.class, "now")
                .orShould()
                .callMethod(LocalDate.class, "now")
                .orShould()
                .callMethod(ZoneId.class, "systemDefault")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(Math.class, "random")
                .orShould()
                .callConstructor(Random.class)
                .orShould()
                .callConstructor(SplittableRandom.class)
                .check(ALL);
    }

    @Test
    void nothingImportsTheApp() {
        noClasses()
                .that()
                .resideOutsideOfPackage("onsite.app..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("onsite.app..")
                .check(ALL);
    }

    /// Candidates should be able to read each system on its own.
    @Test
    void systemsDependOnlyOnTheirBlocks() {
        noClasses()
                .that()
                .resideInAPackage("onsite.systems..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(ENGINE)
                .check(ALL);
        noClasses()
                .that()
                .resideInAPackage("onsite.systems.blocks..")
                .should()
                .dependOnClassesThat(
                        resideInAPackage("onsite.systems..").and(not(resideInAPackage("onsite.systems.blocks.."))))
                .check(ALL);
    }

    @Test
    void noEngineRoomKnowsHttpOrSql() {
        noClasses()
                .that()
                .resideInAnyPackage(ENGINE)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "java.net.http..",
                        "com.sun.net.httpserver..",
                        "jakarta.servlet..",
                        "io.javalin..",
                        "org.eclipse.jetty..",
                        "java.sql..",
                        "javax.sql..",
                        "org.jdbi..",
                        "org.flywaydb..",
                        "com.zaxxer..",
                        "gg.jte..",
                        "picocli..",
                        "io.micrometer..")
                .check(ALL);
    }

    @Test
    void engineBearsNoFrameworkAnnotations() {
        noClasses()
                .that()
                .resideInAnyPackage(ENGINE)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "jakarta..",
                        "javax.inject..",
                        "com.google.inject..",
                        "org.springframework..",
                        "com.fasterxml.jackson.annotation..")
                .check(ALL);
    }

    /// Features use the shared packages and not each other. The list of exceptions may only shrink.
    @Test
    void featuresUseOnlySharedPackages() {
        Set<String> uses = new TreeSet<>();
        for (JavaClass user : ALL) {
            for (Dependency dependency : user.getDirectDependenciesFromSelf()) {
                String from = feature(user);
                String to = feature(dependency.getTargetClass());
                if (!from.isEmpty() && !to.isEmpty() && !from.equals(to) && !to.startsWith("platform.")) {
                    uses.add(from + " uses " + to);
                }
            }
        }
        assertThat(uses).isEqualTo(new TreeSet<>(EXCEPTIONS));
    }

    @Test
    void packagesOfTheAppFormNoCycle() {
        slices().matching("onsite.app.(*).(*)..").should().beFreeOfCycles().check(ALL);
    }

    @Test
    void publicTypesOfAModuleHaveDistinctNames() {
        Map<String, List<String>> namesakes = ALL.stream()
                .filter(type -> type.isTopLevelClass() && type.getModifiers().contains(JavaModifier.PUBLIC))
                .collect(groupingBy(
                        type -> type.getSimpleName() + " in " + module(type), mapping(JavaClass::getName, toList())));

        assertThat(namesakes.values())
                .as("Public types of one module that share a name. Rename all but one")
                .filteredOn(types -> types.size() > 1)
                .isEmpty();
    }

    /// The folder or JAR file that a top-level class was loaded from.
    private static String module(JavaClass type) {
        String file = type.getSource().orElseThrow().getUri().toString();
        return file.substring(0, file.lastIndexOf(type.getName().replace('.', '/')));
    }

    /// The workshop runs programs, whoever asks.
    @Test
    void workshopKnowsNoGrader() {
        noClasses()
                .that()
                .resideInAPackage("onsite.runner..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "onsite.catalog..",
                        "onsite.judge..",
                        "onsite.kattis..",
                        "onsite.objectdesign..",
                        "onsite.concurrency..",
                        "onsite.labs..")
                .check(ALL);
    }

    /// Each of them needs only the workshop and the exercises.
    @Test
    void gradersDontKnowEachOther() {
        slices().assignedFrom(GRADERS).should().notDependOnEachOther().check(ALL);
    }

    private static final SliceAssignment GRADERS = new SliceAssignment() {
        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            return Stream.of("judge", "kattis", "objectdesign", "concurrency", "labs", "integration", "sql")
                    .filter(each -> (type.getPackageName() + ".").startsWith("onsite." + each + "."))
                    .map(SliceIdentifier::of)
                    .findFirst()
                    .orElseGet(SliceIdentifier::ignore);
        }

        @Override
        public String getDescription() {
            return "graders";
        }
    };

    /// Packages in the Kattis format are for `judge --package` and `content check` alone.
    @Test
    void onlyTwoCommandsKnowKattis() {
        noClasses()
                .that()
                .resideOutsideOfPackages(
                        "onsite.kattis..", "onsite.app.exercises.coding..", "onsite.app.platform.authoring..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("onsite.kattis..")
                .check(ALL);
    }

    /// Otherwise, programs would run beside others that are being measured.
    @Test
    void whoeverRunsAProgramAsksTheWorkshop() {
        noClasses()
                .that()
                .resideOutsideOfPackage("onsite.runner..")
                .should()
                .callMethod(Sandbox.class, "start", SandboxSpec.class)
                .orShould()
                .callMethod(Sandbox.class, "start", SandboxSpec.class, Optional.class)
                .orShould()
                .dependOnClassesThat()
                .haveFullyQualifiedName(SandboxSelector.class.getName())
                .check(ALL);
        noClasses()
                .that()
                .doNotHaveFullyQualifiedName(CommandContext.class.getName())
                .should()
                .callMethod(ProgramRunner.class, "open", ProgramRunnerSettings.class)
                .because("everybody shares one workshop")
                .check(ALL);
    }

    /// The package below `onsite.app`, or nothing for the wiring and for other code.
    private static String feature(JavaClass type) {
        String name = type.getPackageName();
        return name.startsWith("onsite.app.") ? name.substring("onsite.app.".length()) : "";
    }

    @Test
    void sqlLivesInTheStoreAlone() {
        noClasses()
                .that()
                .resideOutsideOfPackages("onsite.app.platform.store..", "onsite.systems..")
                .and()
                .doNotHaveSimpleName("AnkiPackageWriter") // these two write a database of Anki's
                .and()
                .doNotHaveSimpleName("AnkiHistoryExport")
                .and()
                .haveNameNotMatching(".*\\.anki\\.AnkiPackageReader.*") // and this reads one
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("java.sql..", "javax.sql..", "org.jdbi..", "org.flywaydb..")
                .check(ALL);
    }

    /// Otherwise, it would start with its telemetry on.
    @Test
    void onlyOneClassStartsOnnxRuntime() {
        noClasses()
                .that()
                .doNotHaveFullyQualifiedName("onsite.localmodels.models.Onnx")
                .should()
                .callMethod("ai.onnxruntime.OrtEnvironment", "getEnvironment")
                .check(ALL);
    }

    @Test
    void onlyDrawingsUseTheLayoutLibrary() {
        noClasses()
                .that()
                .resideOutsideOfPackage("onsite.app.platform.drawing..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.eclipse.elk..", "org.eclipse.emf..")
                .check(ALL);
    }

    @Test
    void judgingRunsOnPlatformThreads() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "onsite.runner..", "onsite.judge..", "onsite.kattis..", "onsite.app.platform.submissions..")
                .should()
                .callMethod(Thread.class, "ofVirtual")
                .orShould()
                .callMethod(Thread.class, "startVirtualThread", Runnable.class)
                .orShould()
                .callMethod(Executors.class, "newVirtualThreadPerTaskExecutor")
                .because("reading from a process holds the carrier of a virtual thread, and a few"
                        + " such reads would stop every other virtual thread")
                .check(ALL);
    }
}
