@import onsite.app.exercises.integration.TranscriptFigure
@import onsite.app.platform.text.DisplaySanitizer
@param TranscriptFigure view
<section aria-labelledby="transcript-title">
  <h2 id="transcript-title">${view.title()}</h2>
  <div class="costs-frame" role="group" aria-labelledby="transcript-title" tabindex="0"><table class="transcript" id="transcript">
    <thead><tr><th scope="col">No.</th><th scope="col">Time</th><th scope="col">Request</th><th scope="col">Response</th><th scope="col">What happened</th></tr></thead>
    <tbody>
    @for(var row : view.transcript().rows())
    <tr class="${row.proof() ? "proof" : null}">
      <th scope="row">${row.number()}@if(row.proof())<span class="unseen">, shows the failure</span>@endif</th>
      <td>${TranscriptFigure.time(row)}</td>
      <td>
        @if(row.details().isEmpty())<code>${TranscriptFigure.request(row)}</code>@else
        <details><summary><code>${TranscriptFigure.request(row)}</code></summary><pre>${DisplaySanitizer.of(row.details())}</pre></details>
        @endif
      </td>
      <td><code>${DisplaySanitizer.of(row.response())}</code></td>
      <td>${DisplaySanitizer.of(row.note())}</td>
    </tr>
    @endfor
    </tbody>
  </table></div>
  @if(!view.omission().isEmpty())<p class="hint-line">${view.omission()}</p>@endif
</section>
