stages:
- approach: Define a notification interface that the shop owns, and put email details in an adapter. Common mistakes are losing the greeting in
    the move and letting customers cancel shipped orders.
- approach: Add a text message adapter, and choose the channel in one place outside the order logic. Common mistakes are sending both messages
    and copying the email's greeting.
  followUps:
  - question: What if the provider is down for an hour?
    answer: I'd save the message in an outbox in the order's transaction, and retry later.
  - question: How does dependency inversion differ from injection?
    answer: Injection passes an object in. Inversion means the business code owns the interface.
