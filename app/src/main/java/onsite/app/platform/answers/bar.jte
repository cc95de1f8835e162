@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param String round
@if(!round.isEmpty())
<div class="voice-bar" id="voice" data-subject="${round}"></div>
<script type="module" src="${chrome.assets().url("speaking.js")}"></script>
@endif
