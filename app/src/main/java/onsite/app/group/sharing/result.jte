<%-- A coding problem's verdict, without the editor's buttons. --%>
@param onsite.app.platform.report.SubmissionResultView view
<section class="stack" id="result" aria-label="Result">
  <div class="verdict-line">
    @template.platform.report.verdict(sign = view.verdict().orElse(onsite.app.platform.report.VerdictBadge.NOT_JUDGED))
    <span class="gist">${view.gist()}</span>
  </div>
  @if(!view.message().isEmpty())<p class="say">${view.line().map(line -> "Line " + line + ": ").orElse("")}${view.message()}</p>@endif
  !{var failed = view.cases().stream().filter(each -> !each.verdict().accepted()).flatMap(each -> each.evidence().stream());}
  @for(var evidence : java.util.stream.Stream.concat(view.evidence().stream(), failed).limit(1).toList())
  <h2>${evidence.title()}</h2>
  @template.platform.report.evidence(evidence = evidence, inEditor = false)
  @endfor
</section>
