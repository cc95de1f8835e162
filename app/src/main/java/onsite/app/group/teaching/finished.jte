@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.group.teaching.CompletionPages.View view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow teaching">
  <p class="trail"><a href="/teaching">Teaching</a>@if(view.classroom().isPresent()) <a href="/teaching?class=${view.classroom().get().n()}">${view.classroom().get().name()}</a>@endif</p>
  <h1>Who has finished ${view.assignment().title()}</h1>
  <p class="lead">${view.due()}. Late work counts, too. This list disappears 14 days after the due date.</p>
  <div class="stack wide">
    @if(view.rows().isEmpty())
    @template.platform.html.empty(title = "Nobody has this assignment yet", text = "People show up here once they've joined.")
    @else
    <table class="dense">
      <thead><tr><th scope="col">Name</th><th scope="col">Status</th></tr></thead>
      <tbody>@for(var row : view.rows())<tr><th scope="row">${row.name()}</th><td>${row.words()}</td></tr>@endfor</tbody>
    </table>
    <p class="muted">“Not shared” doesn't tell you whether somebody has finished. Each person chooses what to share on their Assignments page.</p>
    <div class="row"><a class="button primary big" href="/teaching/${view.assignment().n()}/finished.csv" download>Download as CSV</a></div>
    @endif
    @template.group.teaching.meanings()
  </div>
</div>
`)
