export { App, prepareApp } from '../../web/app.tsx';
