@param onsite.app.admin.setup.BackupsView view
@template.platform.html.fold(id = "backups", title = "Backups", note = view.note(), open = !view.failure().isEmpty(), content = @`
<div class="inside stack">
  @if(!view.failure().isEmpty())<p class="notice bad">${view.failure()}</p>@endif
  <p>Onsite backs up your data before each update and on every day that it runs, and keeps ${view.days()} daily backups. <code>./onsite restore</code> brings back what's missing.</p>
  @if(!view.rows().isEmpty())
  <dl class="pairs">
    @for(var row : view.rows())<div><dt><time datetime="${row.at().iso()}">${row.at().exact()}</time></dt><dd>${row.reason()}, ${row.size()}</dd></div>@endfor
  </dl>
  @endif
  <form method="post" action="/setup/backups" class="row"><button>Back up now</button></form>
  <p class="hint-line">These backups are in <code>${view.folder().toString()}</code>, on the same disk as your data. To put one on another disk, run <code>./onsite backup FOLDER</code>.</p>
</div>`)
