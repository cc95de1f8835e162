@import onsite.app.exercises.labs.LabView
@import onsite.app.platform.html.StatementSection
@param LabView view
@if(view.request().attempt().stages() > 1)@template.platform.editor.stages(parts = view.request().attempt().parts(), stage = view.request().stage())@endif
<div class="prose"><h3 id="asks">${view.stage().title()}</h3></div>
@template.platform.html.passages(passages = StatementSection.of(view.stage().statement()))
<details class="more" id="world"><summary>What your server can do, in ${view.request().language().label()}</summary><div class="prose">${view.world()}</div></details>
