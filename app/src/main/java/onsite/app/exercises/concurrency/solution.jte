@import onsite.app.exercises.concurrency.KataView
@param KataView view
<h2>Solutions</h2>
@for(var version : view.kata().correct())
<figure>
  @if(!version.about().isEmpty())<figcaption>${version.about()}</figcaption>@endif
  @template.platform.editor.source(label = version.about().isEmpty() ? "A solution" : version.about(), language = view.language(), source = version.source())
</figure>
@endfor
<h2>Close, but broken</h2>
@for(var version : view.kata().broken())
<details class="more"><summary>${version.about()}</summary>@template.platform.editor.source(label = version.about(), language = view.language(), source = version.source())</details>
@endfor
