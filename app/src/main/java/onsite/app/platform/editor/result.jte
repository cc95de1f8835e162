@import onsite.app.platform.editor.ResultView
@import onsite.app.platform.report.Report
@import onsite.exercise.Judgement
@import onsite.exercise.TestScope
@param ResultView<?> view
!{var stored = view.stored(); String scope = stored.counts() ? "all" : stored.scope() instanceof TestScope.Samples ? "samples" : "custom";}
@template.platform.report.frame(
    id = stored.id().text(),
    language = stored.submission().language().id(),
    scope = scope,
    files = view.hasSeveralFiles(),
    verdict = view.report().map(Report::badge),
    pending = view.pending(),
    gist = view.report().map(Report::summary).orElse(""),
    fallback = stored.judgement().flatMap(Judgement::fallback),
    messages = view.messages(),
    next = view.next(),
    solution = view.solution(),
    explaining = view.explaining(),
    evidence = @`
@if(view.nextStage().isPresent())
!{int stage = view.nextStage().get();}
@template.platform.html.panel(
    size = "low",
    eyebrow = "Up next",
    note = view.request().stageNoun() + " " + stage + " of " + view.request().attempt().stages(),
    title = view.title(stage),
    actions = @`<a class="button primary big" href="${view.editor(stage)}">Start ${view.request().stageNoun().toLowerCase(java.util.Locale.ROOT)} ${stage}</a>`)
@elseif(view.finishedRound().isPresent())
!{var round = view.finishedRound().get();}
@template.platform.html.panel(
    size = "low",
    eyebrow = "Up next",
    title = round.following().isEmpty() ? "Your debrief" : "The next question",
    text = "Answer your interviewer's last questions before you go.",
    actions = @`
      @if(round.following().isEmpty())
      <form method="post" action="${round.address()}/end"><button class="primary big">End the round</button></form>
      @else
      <form method="post" action="${round.address()}/item"><button class="primary big" name="item" value="${round.item() + 1}">Go to the next question</button></form>
      @endif`)
@endif
@if(view.explaining().isEmpty())@template.platform.report.blocks(blocks = view.report().get().blocks(), figures = view::render)@endif
`)
