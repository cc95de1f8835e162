package onsite.catalog.interview;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.lang.constant.DirectMethodHandleDesc.Kind;
import java.net.URI;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import onsite.exercise.Slug;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Company.Basis;
import onsite.exercise.interview.HiringProcess;
import onsite.exercise.interview.IntRange;
import onsite.exercise.interview.LoopPhase;
import onsite.exercise.interview.Question;
import onsite.exercise.interview.QuestionTheme;
import onsite.exercise.interview.Round;
import onsite.exercise.interview.RoundOutline;
import onsite.exercise.interview.RoundType;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// The content that comes with the program is in order.
class InterviewContentTest {
    private static final InterviewContent CONTENT = InterviewContent.read(ContentRoot.PATH, ContentRoot.CATALOG);

    @Test
    void everyFileReadsWithoutAMistake() {
        assertThat(CONTENT.diagnostics()).isEmpty();
    }

    @Nested
    class Companies {
        static List<Company> companies() {
            return List.copyOf(CONTENT.companies().values());
        }

        @Test
        void theTwelveAreThere() {
            assertThat(CONTENT.companies().keySet())
                    .extracting(Slug::text)
                    .contains(
                            "google",
                            "meta",
                            "amazon",
                            "apple",
                            "microsoft",
                            "netflix",
                            "uber",
                            "airbnb",
                            "linkedin",
                            "stripe",
                            "coinbase",
                            "startups");
        }

        @ParameterizedTest
        @MethodSource("companies")
        void everyNameLeadsSomewhere(Company company) {
            var problems = ContentRoot.CATALOG.problems();
            Set<String> topics =
                    problems.values().stream().flatMap(p -> p.topics().stream()).collect(Collectors.toSet());
            Set<String> themes =
                    CONTENT.questions().themes().stream().map(QuestionTheme::id).collect(Collectors.toSet());
            assertThat(problems.keySet()).containsAll(company.typical().problems());
            assertThat(topics).containsAll(company.typical().topics());
            assertThat(themes).containsAll(company.typical().themes());
            assertThat(CONTENT.questions().questions().keySet())
                    .containsAll(company.typical().questions());
        }

        @ParameterizedTest
        @MethodSource("companies")
        void phasesAreInOrderAndIncludeAScreenAndAnOnsite(Company company) {
            assertThat(company.rounds())
                    .extracting(Round::phase)
                    .isSorted()
                    .contains(LoopPhase.SCREEN, LoopPhase.ONSITE);
        }

        @ParameterizedTest
        @MethodSource("companies")
        void onlineAssessmentsAndNothingElseAreInTheirPhase(Company company) {
            assertThat(company.rounds())
                    .allMatch(round ->
                            round.name().equals("Online assessment") == (round.phase() == LoopPhase.ASSESSMENT));
        }

        @ParameterizedTest
        @CsvSource({
            "airbnb, ONSITE, CODE_REVIEW, code review, GUIDES",
            "uber, ASSESSMENT, CODING, online assessment, CANDIDATES",
            "uber, ONSITE, OBJECT_DESIGN, machine coding, CANDIDATES",
            "amazon, ASSESSMENT, CODING, online assessment has, CANDIDATES",
            "amazon, ONSITE, OBJECT_DESIGN, object design, CANDIDATES"
        })
        void aReportedRoundIsInTheLoopWithADatedSource(
                String slug, LoopPhase phase, RoundType type, String words, Company.Fact.Origin from) {
            Company company = CONTENT.company(new Slug(slug)).orElseThrow();
            assertThat(company.rounds()).anyMatch(round -> round.phase() == phase && round.type() == type);
            assertThat(company.facts())
                    .filteredOn(fact -> fact.says().contains(words))
                    .isNotEmpty()
                    .allSatisfy(fact -> {
                        assertThat(fact.from()).isEqualTo(from);
                        assertThat(fact.year()).isPresent();
                        assertThat(fact.says().contains("India")).isEqualTo(from == Company.Fact.Origin.CANDIDATES);
                    });
        }

        @Test
        void airbnbHasACodeReviewAndAProjectRound() {
            assertThat(types("airbnb")).contains(RoundType.CODE_REVIEW, RoundType.PROJECT);
        }

        @Test
        void uberCitesNoFrontendGuide() {
            Company uber = CONTENT.company(new Slug("uber")).orElseThrow();
            assertThat(uber.basis().note() + uber.facts()).doesNotContainIgnoringCase("frontend");
        }

        @Test
        void objectDesignAtAmazonIsNotJustForSeniors() {
            assertThat(CONTENT.company(new Slug("amazon")).orElseThrow().rounds())
                    .filteredOn(round -> round.type() == RoundType.OBJECT_DESIGN)
                    .singleElement()
                    .satisfies(
                            round -> assertThat(round.onlyFor().orElseThrow()).contains("SDE II"));
        }

        @ParameterizedTest
        @MethodSource("companies")
        void whatACompanyLikesIsAskedInARoundThatItHas(Company company) {
            Set<RoundType> types = EnumSet.noneOf(RoundType.class);
            for (Round round : company.rounds()) {
                types.add(round.type());
                types.addAll(round.also());
            }
            Map<String, RoundType> byTheme = CONTENT.questions().themes().stream()
                    .collect(Collectors.toMap(QuestionTheme::id, QuestionTheme::round));
            boolean coding = types.contains(RoundType.CODING) || types.contains(RoundType.DEBUGGING);
            assertThat(company.typical().problems().isEmpty()).isEqualTo(!coding);
            assertThat(company.typical().themes())
                    .isNotEmpty()
                    .allSatisfy(theme -> assertThat(types).contains(byTheme.get(theme)));
            assertThat(company.typical().questions())
                    .allSatisfy(question -> assertThat(types)
                            .contains(Objects.requireNonNull(
                                            CONTENT.questions().questions().get(question))
                                    .round()));
        }

        @ParameterizedTest
        @CsvSource({
            "google, typical",
            "meta, own",
            "amazon, typical",
            "apple, typical",
            "startups, typical",
            "microsoft, own",
            "netflix, own",
            "uber, own",
            "airbnb, own",
            "linkedin, own",
            "stripe, own",
            "coinbase, own"
        })
        void whereTheRoundsComeFromIsSaid(String slug, String source) {
            assertThat(CONTENT.company(new Slug(slug)))
                    .map(Company::basis)
                    .map(Basis::source)
                    .map(Basis.Source::id)
                    .hasValue(source);
        }

        @Test
        void netflixAsksForCodeReviewsAndProjectsBesidesCoding() {
            assertThat(types("netflix")).contains(RoundType.CODING, RoundType.CODE_REVIEW, RoundType.PROJECT);
        }

        @Test
        void aFactNamesItsYearAndTheKindOfItsSource() {
            assertThat(CONTENT.company(new Slug("google")).orElseThrow().facts())
                    .filteredOn(fact -> fact.says().contains("in person"))
                    .extracting(Company.Fact::credit)
                    .containsExactly("2025, news reports");
        }

        @Test
        void bugSquashOfStripeTakesFortyFiveMinutes() {
            assertThat(CONTENT.company(new Slug("stripe")).orElseThrow().rounds())
                    .filteredOn(round -> round.type() == RoundType.DEBUGGING)
                    .singleElement()
                    .extracting(Round::minutes)
                    .isEqualTo(45);
        }

        @Test
        void onlyAirbnbAndAmazonHaveRoundsThatCanVeto() {
            assertThat(CONTENT.companies().values())
                    .filteredOn(company -> company.rounds().stream().anyMatch(Round::hasVeto))
                    .extracting(Company::name)
                    .containsExactly("Airbnb", "Amazon");
        }

        private static List<RoundType> types(String slug) {
            return CONTENT.company(new Slug(slug)).orElseThrow().rounds().stream()
                    .map(Round::type)
                    .toList();
        }
    }

    @Nested
    class Frames {
        @Test
        void codingIsFiveStagesWithinFortyFiveMinutes() {
            RoundOutline frame = frame(RoundType.CODING);
            assertThat(frame.stages())
                    .extracting(RoundOutline.Stage::minutes)
                    .containsExactly(
                            new IntRange(2, 3),
                            new IntRange(5, 7),
                            new IntRange(20, 25),
                            new IntRange(5, 7),
                            new IntRange(2, 3));
            assertThat(frame.minutes()).isEqualTo(frame.minutesOfStages());
        }

        @Test
        void designIsFiveStagesWithinAnHour() {
            RoundOutline frame = frame(RoundType.DESIGN);
            assertThat(frame.stages())
                    .extracting(RoundOutline.Stage::minutes)
                    .containsExactly(
                            new IntRange(5, 7),
                            new IntRange(5, 5),
                            new IntRange(10, 10),
                            new IntRange(20, 25),
                            new IntRange(5, 5));
            assertThat(frame.minutesOfStages().most()).isLessThanOrEqualTo(60);
        }

        private static RoundOutline frame(RoundType type) {
            return Objects.requireNonNull(CONTENT.frames().get(type), type.id());
        }
    }

    @Test
    void everyBarHasItsOwnTextAndABrief() {
        assertThat(CONTENT.bars().keySet())
                .containsAll(Bar.REQUIRED)
                .isEqualTo(CONTENT.interviewers().keySet());
        assertThat(CONTENT.bars().values()).doesNotHaveDuplicates().noneMatch(String::isBlank);
    }

    @Nested
    class TheQuestions {
        @ParameterizedTest
        @CsvSource({
            "design, 10",
            "object-design, 10",
            "behavioral, 24",
            "domain, 20",
            "code-review, 3",
            "integration, 3",
            "project, 3",
            "cross-functional, 3"
        })
        void thereAreEnough(String type, int least) {
            assertThat(CONTENT.questions().of(RoundType.of(type).orElseThrow())).hasSizeGreaterThanOrEqualTo(least);
        }

        @Test
        void everyoneHasFollowUpsAndPointsToTouch() {
            assertThat(CONTENT.questions().questions().values()).allSatisfy(question -> {
                assertThat(question.touches()).hasSizeGreaterThanOrEqualTo(3);
                assertThat(question.followUps()).hasSizeGreaterThanOrEqualTo(2);
            });
        }

        @Test
        void noneSharesItsSlugWithAProblem() {
            assertThat(CONTENT.questions().questions().keySet())
                    .doesNotContainAnyElementsOf(ContentRoot.CATALOG.problems().keySet());
        }

        @Test
        void noThemeIsNamedTwice() {
            assertThat(CONTENT.questions().themes())
                    .extracting(QuestionTheme::id)
                    .doesNotHaveDuplicates();
        }

        static List<Question> reviews() {
            return CONTENT.questions().of(RoundType.CODE_REVIEW);
        }

        @ParameterizedTest
        @MethodSource("reviews")
        @Tag("slow")
        void codeToReviewCompiles(Question question) throws IOException {
            var told = new DiagnosticCollector<JavaFileObject>();
            var task = (JavacTask) ToolProvider.getSystemJavaCompiler()
                    .getTask(
                            null,
                            null,
                            told,
                            List.of("-proc:none"),
                            null,
                            List.of(new Source(question.code().orElseThrow())));
            task.analyze();
            assertThat(told.getDiagnostics())
                    .filteredOn(d -> d.getKind() == Diagnostic.Kind.ERROR)
                    .isEmpty();
        }
    }

    @Nested
    class TheWay {
        @Test
        void figuresOfTheStagesAreTheGuides() {
            HiringProcess process = CONTENT.process().orElseThrow();
            assertThat(process.weeks()).isEqualTo(new IntRange(6, 8));
            assertThat(stage(process, "screen").passPercent()).hasValue(new IntRange(30, 30));
            assertThat(stage(process, "onsite").passPercent()).hasValue(new IntRange(15, 20));
            assertThat(stage(process, "onsite").rounds()).hasValue(new IntRange(4, 6));
        }

        @Test
        void benchmarksAreDatedAndTellColdApplicationsFromTheOthers() {
            HiringProcess process = CONTENT.process().orElseThrow();
            assertThat(process.funnel()).isEmpty();
            assertThat(process.benchmarks())
                    .allSatisfy(each -> assertThat(each.year()).isGreaterThanOrEqualTo(2024))
                    .extracting(HiringProcess.Benchmark::name)
                    .contains("Cold applications", "Referrals", "A recruiter contacts you");
            assertThat(process.notes()).noneMatch(note -> note.contains("50 applications"));
        }

        @Test
        void breathingIsFourTimesFour() {
            var breathing = CONTENT.day().orElseThrow().breathing();
            assertThat(List.of(breathing.in(), breathing.hold(), breathing.out(), breathing.holdEmpty()))
                    .containsOnly(4);
            assertThat(breathing.rounds()).isEqualTo(5);
        }

        @Test
        void everyPartOfTheDayHasItsList() {
            assertThat(CONTENT.day().orElseThrow().lists())
                    .extracting(list -> list.id())
                    .containsSubsequence("day-before", "morning", "interview", "after");
        }

        private static HiringProcess.ProcessStage stage(HiringProcess process, String id) {
            return process.stages().stream()
                    .filter(stage -> stage.id().equals(id))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static final class Source extends SimpleJavaFileObject {
        private final String text;

        Source(String text) {
            super(URI.create("string:///Reviewed.java"), Kind.SOURCE);
            this.text = text;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return text;
        }
    }
}
