/* An empty Redis module. Like every module, it refuses to be loaded twice. */
struct Context {
  int (*find)(const char *name, void *function);
};

int RedisModule_OnLoad(struct Context *context) {
  int (*is_loaded)(const char *name);
  void (*declare)(struct Context *context, const char *name, int version, int api_version);
  context->find("RedisModule_IsModuleNameBusy", &is_loaded);
  context->find("RedisModule_SetModuleAttribs", &declare);
  if (is_loaded("empty")) return 1;
  declare(context, "empty", 1, 1);
  return 0;
}
