@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.group.teaching.StuckPages.Code view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow teaching">
  <p class="trail"><a href="/teaching">Teaching</a> <a href="/teaching/${view.assignment().n()}">${view.assignment().title()}</a></p>
  <h1>Code for ${view.exercise()}</h1>
  @if(view.rows().isEmpty())
  @template.platform.html.empty(title = "No code to read yet", text = "People show up here once they share their code and have tried the exercise.")
  @else
  <table class="dense">
    <thead><tr><th scope="col">Name</th><th scope="col">Latest try</th><th scope="col">When</th></tr></thead>
    <tbody>
      @for(var row : view.rows())
      <tr>
        <th scope="row"><a href="${row.address()}">${row.name()}</a></th>
        <td>@template.platform.report.verdict(sign = row.verdict())</td>
        <td>${row.at().words()}</td>
      </tr>
      @endfor
    </tbody>
  </table>
  @endif
</div>
`)
