package onsite.app;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.store.Store;
import onsite.migrations.Migrations;
import onsite.runner.ProgramRunner;
import onsite.runner.ProgramRunnerSettings;
import onsite.runner.sandbox.Sandbox;
import onsite.runner.sandbox.SandboxSelector;
import onsite.runner.sandbox.SandboxSpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The dependency rules of ARCHITECTURE.md.
@Tag("slow")
class ArchitectureTest {
    private static final Path APP = Path.of("src/main/java/onsite/app");

    /// A class or a template that a template uses. The first group is its package.
    private static final Pattern REFERENCE = Pattern.compile("(?:onsite\\.app|@template)\\.([a-z]+\\.[a-z]+)\\.");

    private static final String[] ENGINE = folders(Path.of("../engine"))
            .flatMap(module -> folders(module.resolve("src/main/java/onsite")))
            .map(folder -> "onsite." + folder.getFileName() + "..")
            .toArray(String[]::new);

    private static final Set<String> EXCEPTIONS = Set.of(

            // `content check` also runs the claims of lessons, which aren't exercises.
            "admin.authoring uses study.lessons",
            // The one Import page takes job trackers, too.
            "study.imports uses career.applications");

    private static final JavaClasses ALL = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("onsite");

    private static Stream<Path> folders(Path parent) {
        return Stream.ofNullable(parent.toFile().listFiles(File::isDirectory))
                .flatMap(Stream::of)
                .map(File::toPath);
    }

    @Test
    void everyModuleIsChecked() {
        assertThat(ENGINE).contains("onsite.judge..");
        Stream.concat(Stream.of(ENGINE), Stream.of("onsite.systems..", "onsite.migrations..", "onsite.app.."))
                .forEach(module -> assertThat(ALL.that(resideInAPackage(module)))
                        .as(module)
                        .isNotEmpty());
    }

    @Test
    void theAppHasSevenGroups() {
        assertThat(folders(APP).map(folder -> folder.getFileName().toString()))
                .containsExactlyInAnyOrder("platform", "exercises", "interview", "study", "career", "group", "admin");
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
    void theJudgeDoesNotKnowItsPackageChecks() {
        noClasses()
                .that()
                .resideInAPackage("onsite.judge")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("onsite.judge.verify..")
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
    void coachAndCareerKnowOnlyExercisesAndDebriefsAndReadNoFile() {
        classes()
                .that()
                .resideInAnyPackage("onsite.coach..", "onsite.career..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "onsite.coach..",
                        "onsite.career..",
                        "onsite.debrief..",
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
    void noEngineModuleKnowsHttpOrSql() {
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

    @Test
    void aPackageUsesOnlyThePlatformAndItsOwnGroup() throws IOException {
        Set<String> forbidden = Stream.concat(usesInClasses().stream(), usesInTemplates().stream())
                .filter(use -> !use.isAllowed())
                .map(use -> use.from() + " uses " + use.to())
                .collect(Collectors.toSet());

        assertThat(forbidden).containsExactlyInAnyOrderElementsOf(EXCEPTIONS).hasSizeLessThanOrEqualTo(5);
    }

    /// Between two packages below `onsite.app`, such as `study.plan`. The wiring has the empty name.
    private record Use(String from, String to) {
        boolean isAllowed() {
            if (from.isEmpty() || from.equals(to) || group(to).equals("platform")) {
                return true;
            }
            return group(from).equals(group(to)) && !group(to).equals("exercises");
        }

        private static String group(String name) {
            return name.split("\\.", 2)[0];
        }
    }

    private static List<Use> usesInClasses() {
        return ALL.stream()
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(each -> each.getTargetClass().getPackageName().startsWith("onsite.app"))
                .map(each -> new Use(feature(each.getOriginClass()), feature(each.getTargetClass())))
                .toList();
    }

    private static List<Use> usesInTemplates() throws IOException {
        List<Use> uses = new ArrayList<>();
        try (Stream<Path> files = Files.walk(APP)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".jte")).toList()) {
                String from = APP.relativize(file).subpath(0, 2).toString().replace('/', '.');
                REFERENCE
                        .matcher(Files.readString(file))
                        .results()
                        .forEach(found -> uses.add(new Use(from, found.group(1))));
            }
        }
        return uses;
    }

    /// Opening and importing convert old data, so that nothing else has to know an old format or rule.
    @Test
    void onlyOpeningAndImportingUseTheMigrations() {
        noClasses()
                .that()
                .resideOutsideOfPackages("onsite.migrations..", "onsite.app.platform.store.*")
                .and()
                .haveNameNotMatching(".*\\.(Store|CommandContext|ContentForMigrations)")
                .should()
                .dependOnClassesThat(resideInAPackage("onsite.migrations..").and(not(name(Migrations.class.getName()))))
                .orShould()
                .accessTargetWhere(targetOwner(resideInAPackage("onsite.migrations..")))
                .check(ALL);
        noClasses()
                .that()
                .resideOutsideOfPackage("onsite.migrations..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("onsite.migrations.*")
                .check(ALL);
        noClasses()
                .that()
                .resideInAPackage("onsite.migrations..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("onsite.app..")
                .check(ALL);
    }

    /// Without the exercises, an old round would be converted without its result.
    @Test
    void peoplesDataIsOpenedWithTheExercises() {
        noClasses()
                .should()
                .callMethod(Store.class, "open", Path.class)
                .orShould()
                .callMethod(Store.class, "open", String.class)
                .check(ALL);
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

    /// The runner runs programs, whoever asks.
    @Test
    void runnerKnowsNoGrader() {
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

    /// Each of them needs only the runner and the exercises.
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
                        "onsite.kattis..", "onsite.app.exercises.coding..", "onsite.app.admin.authoring..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("onsite.kattis..")
                .check(ALL);
    }

    /// Otherwise, programs would run beside others that are being measured.
    @Test
    void whoeverRunsAProgramAsksTheRunner() {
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
                .because("everybody shares one runner")
                .check(ALL);
    }

    /// The package below `onsite.app`, or nothing for the wiring and for other code.
    private static String feature(JavaClass type) {
        String name = type.getPackageName();
        return name.startsWith("onsite.app.") ? name.substring("onsite.app.".length()) : "";
    }

    @Test
    void sqlLivesInStoresAlone() {
        noClasses()
                .that()
                .resideOutsideOfPackages("onsite.app.platform.store..", "onsite.migrations..", "onsite.systems..")
                .and()
                .haveNameNotMatching(
                        ".*(Store|Queries|JudgeJobQueue|ServerHeartbeatRegistry|CollaborativeText|LoginRateLimiter)(\\$.*)?")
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
