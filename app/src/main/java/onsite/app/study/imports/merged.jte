@import onsite.app.study.imports.ImportReport
@param ImportReport report
<p class="notice ${report.differences().isEmpty() ? "" : "warn"}" role="status">
  ${String.join(" ", report.sentences())}
</p>
@for(var overtaken : report.imported().overtaken())
<section class="stack difference">
  <h2>${ImportReport.title(overtaken)}</h2>
  @for(var field : overtaken.fields())
  <figure>
    <figcaption class="hint-line">Before this import: ${field.name()}</figcaption>
    <p>${field.here()}</p>
  </figure>
  @endfor
</section>
@endfor
@for(var difference : report.differences())
<section class="stack difference">
  <h2>${ImportReport.title(difference)}</h2>
  @for(var field : difference.fields())
  <div class="sides">
    <figure><figcaption class="hint-line">Here: ${field.name()}</figcaption><p>${field.here()}</p></figure>
    <figure><figcaption class="hint-line">In the file: ${field.name()}</figcaption><p>${field.there()}</p></figure>
  </div>
  @endfor
  @if(difference.replaceable())
  <div class="choices">
    <label>
      <input type="checkbox" name="replace" value="${difference.key()}">
      Use the file's version<span class="unseen"> of ${difference.name()}</span>
    </label>
  </div>
  @endif
</section>
@endfor
@if(report.hasChoice())
<div class="row">
  <button name="confirmed" class="primary big">Replace what I checked</button>
  <a class="or" href="/today">Keep what's here</a>
</div>
@endif
