@import onsite.app.objectdesign.ObjectDesignView
@param ObjectDesignView view
@template.editor.stages(parts = view.parts(), stage = view.stage())
@if(view.onlyJava() && view.stage() == 1)<p class="hint-line" id="only-java">This design is only available in Java. <a href="/practice/object">Some others</a> also come in Python and Go.</p>@endif
<div class="prose"><h3 id="asks">${view.requirement().title()}</h3>${view.requirement().text()}</div>
@template.web.passages(passages = view.requirement().blocks())
@for(var file : view.given())
<details class="more" open="${file.changed()}"><summary>${file.name()}@if(!file.changed())<span class="muted"> hasn't changed</span>@endif</summary>@template.editor.source(label = file.name(), language = view.language().id(), source = file.source())</details>
@endfor
