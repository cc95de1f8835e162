@import onsite.app.platform.store.erasure.Erasable
@import onsite.app.platform.web.TrashLink
@import onsite.app.study.historyimport.ImportedVerdicts
@import onsite.exercise.text.HumanFormat
@param onsite.app.study.imports.ImportView view
<div id="verdicts" class="stack">
  @if(view.verdicts().isPresent())
  !{var verdicts = view.verdicts().get();}
  @if(!verdicts.waiting().isEmpty())
  <p class="notice" id="judging">
    Judged ${verdicts.total() - verdicts.waiting().size()} of ${HumanFormat.count(verdicts.total(), "solution")}. You don't have to wait here.
  </p>
  @endif
  @if(!verdicts.failed().isEmpty())
  <p>${ImportedVerdicts.FAILED}</p>
  <ul class="plain-list">@for(var line : verdicts.failed())<li>${line}</li>@endfor</ul>
  @endif
  @if(!verdicts.unjudged().isEmpty())
  <p>${ImportedVerdicts.UNJUDGED}</p>
  <ul class="plain-list">@for(var line : verdicts.unjudged())<li>${line}</li>@endfor</ul>
  @endif
  @endif
</div>
<form id="earlier" class="stack" method="post" action="/import/undo#imported">
  @if(!view.earlier().isEmpty())
  <h2>Your imports</h2>
  <p class="hint-line">Undo keeps whatever you've practiced or changed since.</p>
  @for(var each : view.earlier())
  <div class="row">
    <span>${each.title()}, on ${each.day().toString()}</span>
    <button name="id" value="${each.id()}" aria-label="Undo the import of ${each.title()}">Undo</button>
  </div>
  @endfor
  @endif
  @if(!view.undone().isEmpty())
  <h2>Undone imports</h2>
  <p class="hint-line">What they added stays in the <a href="${TrashLink.PATH}">Trash</a> until you erase it.</p>
  @for(var each : view.undone())
  <div class="row">
    <span>${each.title()}, on ${each.day().toString()}</span>
    <a href="${TrashLink.erase(Erasable.Type.IMPORT, each.id())}" aria-label="Erase the undone import of ${each.title()}">Erase</a>
  </div>
  @endfor
  @endif
</form>
