@import onsite.app.exercises.objectdesign.ObjectDesignView
@import onsite.app.platform.html.Markdown
@param ObjectDesignView view
@template.platform.editor.stages(parts = view.request().attempt().parts(), stage = view.stage().number())
@if(view.request().exercise().languages().size() == 1 && view.stage().number() == 1)
<p class="hint-line" id="only-java">This design is only available in Java. <a href="/practice/object">Some others</a> also come in Python and Go.</p>
@endif
<div class="prose"><h3 id="asks">${view.stage().title()}</h3>${Markdown.render(ObjectDesignView.prompt(view.stage()))}</div>
@template.platform.html.passages(passages = view.details())
@for(var file : view.stage().given().entrySet())
!{boolean changed = view.isChanged(file.getKey());}
<details class="more" open="${changed}">
  <summary>${file.getKey()}@if(!changed)<span class="muted"> hasn't changed</span>@endif</summary>
  @template.platform.editor.source(
    label = file.getKey(),
    language = view.stage().language().id(),
    source = file.getValue())</details>
@endfor
