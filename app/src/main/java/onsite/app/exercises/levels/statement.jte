@import onsite.app.platform.report.ProblemStatement
@param onsite.app.platform.editor.EditorRequest<onsite.catalog.LevelTask> view
!{var task = view.exercise(); var level = task.level(view.stage());}
@template.platform.editor.timed-stages(request = view, title = level.title(), minutes = level.minutes())
@template.platform.report.statement(statement = ProblemStatement.of(level.problem()), usable = true)
@if(view.stage() > 1)
<div class="folds">
  @for(int earlier = view.stage() - 1; earlier > 0; earlier--)
  !{var before = task.level(earlier);}
  @template.platform.html.fold(
      title = "Level " + earlier + ": " + before.title(),
      content = @`<div class="inside prose">${onsite.app.platform.html.Markdown.render(before.problem().statement())}</div>`)
  @endfor
</div>
@endif
