@import java.util.List
@import onsite.app.platform.report.SubmissionResultView
@param List<SubmissionResultView.Case> cases
<div class="cases" role="group" aria-label="Tests">
  @for(var test : cases)
    <details open="${test.open()}">
      <summary>@template.platform.report.verdict(sign = test.verdict())<span>${test.name()}</span><span class="time">${test.time()}</span></summary>
      <div class="inside">
        @if(!test.message().isEmpty())<p class="say">${test.message()}</p>@endif
        @if(test.evidence().isPresent())@template.platform.report.evidence(evidence = test.evidence().get())@endif
        @template.platform.report.printed(text = test.printed())
      </div>
    </details>
  @endfor
</div>
