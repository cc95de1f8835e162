@import onsite.app.platform.html.Markdown
@import onsite.integration.IntegrationExercise
@param onsite.app.platform.editor.EditorRequest<IntegrationExercise> view
!{var parts = view.exercise().parts(); var part = parts.get(view.stage() - 1);}
@template.platform.editor.timed-stages(request = view, title = part.title(), minutes = part.plan().minutes())
<div class="prose">${Markdown.render(part.statement())}</div>
<div class="folds">
  @template.platform.html.fold(title = "How your program runs", content = @`<div class="inside prose">${Markdown.render(IntegrationExercise.HOW_IT_RUNS)}</div>`)
  @for(int earlier = view.stage() - 1; earlier > 0; earlier--)
  !{var before = parts.get(earlier - 1);}
  @template.platform.html.fold(title = "Part " + earlier + ": " + before.title(), content = @`<div class="inside prose">${Markdown.render(before.statement())}</div>`)
  @endfor
</div>
