@import onsite.integration.IntegrationCatalog
@param onsite.app.platform.editor.EditorRequest<onsite.integration.IntegrationExercise> view
<h2>How it works</h2>
<div class="prose">${onsite.app.platform.html.Markdown.render(view.exercise().explanation())}</div>
<h2>Our program in ${view.language().label()}</h2>
@for(var file : view.exercise().solution(view.language()).files().entrySet())
@if(!file.getKey().equals(IntegrationCatalog.JSON_FILE))
<details class="more" open><summary>${file.getKey()}</summary>@template.platform.editor.source(label = file.getKey(), language = view.language().id(), source = file.getValue())</details>
@endif
@endfor
