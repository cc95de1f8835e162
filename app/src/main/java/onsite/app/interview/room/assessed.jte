@import java.util.List
@import java.util.Optional
@param onsite.app.interview.mock.AssessedSubmissionView result
@template.platform.report.frame(
    id = result.id(),
    language = result.language(),
    verdict = Optional.of(result.verdict()),
    pending = false,
    gist = "Passed " + result.groups().words() + ".",
    fallback = result.fallback(),
    messages = List.of(),
    next = Optional.empty(),
    evidence = @`
      <p class="hint-line">${result.groups().unfinishedNote()} Your best submission counts. The other tests stay hidden until the end.</p>
      @template.platform.report.cases(cases = result.examples())
    `)
