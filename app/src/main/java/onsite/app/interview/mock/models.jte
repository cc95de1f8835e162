<%-- Offers the local models and a language model before a round's clock starts. The form replaces itself with the offer. --%>
@param onsite.app.platform.web.PageLayout chrome
@if(!chrome.visitor().inGroup())
<div class="before-round">
  <div id="model-offer"><form method="post" action="/setup/models/offer" data-parts="model-offer" data-soon="0"></form></div>
</div>
@endif
@template.platform.modelclient.offer-slot()
