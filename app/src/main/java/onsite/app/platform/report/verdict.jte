@import onsite.app.platform.report.VerdictBadge
@param VerdictBadge sign
<span class="verdict ${sign.tone()}">${sign.svg()}${sign.label()}</span>
