@import onsite.app.platform.html.Icons
@param onsite.app.admin.setup.ModelsView view
@param onsite.app.platform.html.Form form
<div class="inside stack" id="model-files">
  <p>Two small models run inside Onsite. They work offline, and send nothing anywhere.</p>
  <ul class="tasks checked">
    @for(var row : view.rows())
    <li>
      <div>
        <span class="verdict ${row.installed() ? "v-ac" : "v-wait"}">${Icons.of(row.installed() ? "circle-check" : "circle-dashed")}</span><span class="name">${row.name()}</span>
        <span class="time">${row.state()}</span>
      </div>
      <p class="hint-line">${row.about()}</p>
    </li>
    @endfor
  </ul>
  @if(view.running())
  <form method="post" action="/setup/models/progress" data-parts="model-files" data-soon="700" data-say="#model-state">
    <progress max="${view.bytes()}" value="${view.bytesDone()}" aria-label="Installing the models"></progress>
    <p class="hint-line">Installing. You can leave this page. <noscript><button class="small">Refresh</button></noscript></p>
  </form>
  @else
  @if(!view.failure().isEmpty())<p class="notice bad" id="model-state">${view.failure()}</p>@elseif(view.complete())<p class="unseen" id="model-state">Both models are installed.</p>@endif
  @if(!view.complete())
  <form method="post" action="/setup/models" class="row" data-parts="model-files">
    <button class="primary">Download ${view.missing()}</button>
    <span class="hint-line">From ${view.hub()}, once. Onsite verifies the checksums.</span>
  </form>
  <details class="more" open="${form.has("folder") || form.hasComplaints()}"><summary>Use a folder instead</summary>
    <form method="post" action="/setup/models/folder" class="stack" data-parts="model-files" data-focus="folder">
      @template.platform.html.field(
          form = form,
          name = "folder",
          label = "Folder",
          length = 1000,
          hint = "A copy of the “models” folder from another computer's data folder.")
      <div class="row"><button>Copy the models</button></div>
    </form>
  </details>
  @endif
  @endif
</div>
