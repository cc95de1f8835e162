@import onsite.app.platform.submissions.VerdictBadge
@param VerdictBadge sign
<span class="verdict ${sign.tone()}">${sign.svg()}${sign.label()}</span>
