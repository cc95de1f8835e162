@import onsite.app.exercises.labs.LabView
@import onsite.app.platform.html.Icons
@param LabView view
!{var request = view.request(); var editorial = view.editorial();}
<h2>Our solution for stage ${request.stage()}</h2>
@template.platform.editor.source(label = "Our solution", language = request.language().id(), source = view.solution(request.stage()))
@if(!view.stage().alternatives().isEmpty())
<h2>Other designs that pass</h2>
<p>To run one, paste it into the editor and submit it.</p>
@for(var other : view.stage().alternatives())
<details class="more"><summary>${other.about()}</summary>@template.platform.editor.source(
    label = other.file(),
    language = other.source().language().id(),
    source = other.source().text())</details>
@endfor
@endif
@if(!view.stage().broken().isEmpty())
<h2>Close, but broken</h2>
@for(var version : view.stage().broken())
<details class="more"><summary>${version.about()}</summary>@template.platform.editor.source(
    label = version.file(),
    language = version.source().language().id(),
    source = version.source().text())</details>
@endfor
@endif
@if(editorial.isPresent())
<div class="prose">${editorial.get()}</div>
@else
<h2>Editorial and interview questions</h2>
<p>They give away later stages, so they open when you finish the lab. If you read them now, the lab will come back sooner.</p>
<form method="post" action="${request.attempt().address(request.stage(), request.task().revealPath(), request.language())}" data-parts="solution-panel" data-focus="solution-text">
  <button class="button">${Icons.of("book-open")}Show them now</button>
</form>
@endif
