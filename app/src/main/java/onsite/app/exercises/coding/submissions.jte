@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.report.SubmissionHistoryView
@param PageLayout chrome
@param SubmissionHistoryView view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page">
  @template.platform.practice.progress-tabs(current = "submissions")
  @if(view.exercise().isPresent())
  <p class="trail">
    <a href="/submissions">All submissions</a>
    <span aria-hidden="true">·</span>
    <a href="${view.exercise().get().address()}">Open the exercise</a>
  </p>
  @endif
  <h1>${view.exercise().map(each -> each.name()).orElse("Submissions")}</h1>
  @if(view.rows().isEmpty())
  @template.platform.html.empty(
      title = "Submit your first solution",
      text = "Onsite keeps the code and the verdict, so you can compare your attempts later.",
      action = view.exercise().isPresent() ? "Open the exercise" : "Choose an exercise",
      address = view.exercise().map(each -> each.address()).orElse("/practice"))
  @else
  <div class="sections">
    @if(view.exercise().isPresent())@template.platform.report.history(rows = view.rows(), named = false)@else
    @for(var day : view.days().entrySet())
    <section><h2 class="list-head">${day.getKey()}</h2>@template.platform.report.history(rows = day.getValue(), named = true)</section>
    @endfor
    @endif
  </div>
  @template.platform.html.pager(links = view.pages(), name = "Submissions")
  @endif
</div>
`)
