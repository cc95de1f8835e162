// Libraries come from Maven, without their types.
declare module '@*';
declare module 'codemirror';
declare module 'globals';
declare module 'node:*';
