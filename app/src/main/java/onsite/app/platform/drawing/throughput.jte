@param onsite.app.platform.drawing.ThroughputChart chart
@param String summary
<figure>
  @if(chart.sent().isEmpty())
  <figcaption>Successful requests per second</figcaption>
  @else
  <figcaption>Requests per second:
    <span class="plot-key of-sent">sent</span>
    <span class="plot-key">successful</span>
    @if(!chart.failed().isEmpty())<span class="plot-key of-failed">failed</span>@endif
  </figcaption>
  @endif
  <svg class="plot" viewBox="0 0 ${chart.width()} ${chart.height()}" role="img" aria-label="${summary}">
    @for(var tick : chart.ticks())
    <path class="grid" d="M64 ${tick.at()}H${chart.width()}"/><text class="left" x="56" y="${tick.at()}">${tick.label()}</text>
    @endfor
    @if(!chart.event().isEmpty())<path class="when" d="M${chart.event()} 8V${chart.height() - 28}"/><text class="bad" x="${chart.event()}" dx="6" y="12">It happened here</text>@endif
    <path class="real" d="${chart.served()}"/>
    @if(!chart.sent().isEmpty())<path class="sent" d="${chart.sent()}"/>@endif
    @if(!chart.failed().isEmpty())<path class="failed" d="${chart.failed()}"/>@endif
    @for(var time : chart.times())<text class="${time.label().equals("0") ? "" : "left"}" x="${time.at()}" y="${chart.height() - 10}">${time.label()}</text>@endfor
  </svg>
</figure>
