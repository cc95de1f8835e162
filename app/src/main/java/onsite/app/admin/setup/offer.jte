@param onsite.app.admin.setup.ModelsView view
<div id="model-offer" data-complete="${view.complete() ? "true" : null}">
  @if(view.running())
  <form method="post" action="/setup/models/offer" data-parts="model-offer" data-soon="700" data-say="#offer-state">
    <span class="hint-line">Downloading. You can keep working.</span>
    <progress max="${view.bytes()}" value="${view.bytesDone()}" aria-label="Installing the models"></progress>
  </form>
  @elseif(view.complete())
  <span class="unseen" id="offer-state">Speech recognition is installed.</span>
  @else
  <form method="post" action="/setup/models/offer" data-parts="model-offer">
    @if(view.failure().isEmpty())
    <span class="hint-line">Two small local models help your interviewer hear and understand you.</span>
    @else
    <span class="hint-line" id="offer-state">${view.failure()}</span>
    @endif
    <button class="small" name="download" value="yes" title="From ${view.hub()}, once">Download ${view.missing()}</button>
    <button type="button" class="plain small" id="offer-dismiss">Not now</button>
  </form>
  @endif
</div>
