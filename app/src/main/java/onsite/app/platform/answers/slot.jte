@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param String subject
@if(!subject.isEmpty())
<div id="heard" data-subject="${subject}" data-from="/transcripts/${subject}/summary" hidden></div>
<script type="module" src="${chrome.assets().url("heard.js")}"></script>
@endif
