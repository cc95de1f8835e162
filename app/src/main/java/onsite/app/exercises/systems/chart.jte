@import onsite.app.exercises.systems.LiveSystemView
@import onsite.app.exercises.systems.LoadChart
@param LoadChart chart
@param LiveSystemView live
@param int to
@param int from = -24
!{var right = chart.width();}
!{var bottom = chart.height() - 24;}
!{var description = "Chart of the last minute. Right now, p99 latency is " + live.p99()
    + ", the median is " + live.median() + ", and " + live.succeeded() + " requests a second succeed.";}
<svg class="plot" viewBox="0 ${from} ${right} ${to - from}" role="img" aria-label="${description}">
  <text class="axis" y="-12">Latency</text>
  <path class="real" d="M${right - 128} -12h16"/><text x="${right - 106}" y="-12">p99</text><path class="half" d="M${right - 68} -12h16"/><text x="${right - 46}" y="-12">median</text>
  <text class="axis" y="${chart.bandTitle()}">Requests a second</text>
  @for(var tick : chart.ticks())
  <path class="grid" d="M56 ${tick.at()}H${right}"/><text class="left" x="48" y="${tick.at()}">${tick.label()}</text>
  @endfor
  <path class="grid" d="M56 ${bottom}H${right}"/>
  @for(var change : chart.changes())
  <path class="when" d="M${change.at()} 2V${bottom}"/>
  @endfor
  @for(var change : chart.changes())
  <text class="bad ${change.before() ? "left" : ""}" x="${change.at()}" dx="${change.before() ? -8 : 8}" y="${change.y()}">${change.label()}</text>
  @endfor
  <path class="half" d="${chart.median()}"/>
  <path class="real" d="${chart.p99()}"/>
  <path class="half" d="${chart.succeeded()}"/>
  <path class="lost" d="${chart.failed()}"/>
  <text x="56" y="${chart.height() - 8}">${chart.since()}</text><text class="left" x="${right}" y="${chart.height() - 8}">now</text>
</svg>
