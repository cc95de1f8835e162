@import onsite.app.editor.ResultView
@import onsite.app.report.Report
@import onsite.exercise.TestScope
@param ResultView<?> view
!{var stored = view.stored(); String scope = stored.counts() ? "all" : stored.scope() instanceof TestScope.Samples ? "samples" : "custom";}
@template.submissions.frame(id = stored.id().text(), language = stored.submission().language().id(), scope = scope, files = view.hasSeveralFiles(), verdict = view.report().map(Report::badge), pending = view.pending(), gist = view.report().map(Report::summary).orElse(""), messages = view.messages(), next = view.next(), solution = view.solution(), explaining = view.explaining(), evidence = @`
@if(view.nextStage().isPresent())
!{int stage = view.nextStage().get();}
@template.web.panel(size = "low", eyebrow = "Up next", note = "Stage " + stage + " of " + view.request().attempt().stages(), title = view.title(stage), actions = @`<a class="button primary big" href="${view.editor(stage)}">Start stage ${stage}</a>`)
@endif
@if(view.explaining().isEmpty())@template.report.blocks(blocks = view.report().get().blocks(), figures = view::render)@endif
`)
